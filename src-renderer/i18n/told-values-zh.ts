import type { Rule } from './told-rules.ts'

/* 简体中文：值无法读取、解码或修改的原因。 */

export const VALUES: readonly Rule[] = [
  [/^The key has another type by now\.$/, '这个键现在已是另一种类型。'],
  [/^The slot of this key is moving\. /, '这个键所在的槽正在迁移。请在迁移完成后重试。'],
  [/^The key is written so often /, '这个键写入太频繁，编辑无法完成。有权运行脚本（EVAL）的用户可以编辑它。'],
  [/^The entries of a stream can’t be changed\.$/, '流的条目不能修改。'],
  [
    /^The new name is in another slot, and only keys of up to (\d+) MB /,
    (size) => `新键名属于另一个槽，只有不超过 ${size} MB 的键才能移过去。如果新键名的哈希标签相同，则不限大小。`,
  ],
  [/^The copy under the new name was gone at once/, '新键名下的副本随即消失了，例如节点正在淘汰键。原键名保持不变。'],
  [
    /^RESTORE is refused, and other commands can’t copy /,
    'RESTORE 被拒绝，而其他命令无法完整复制这个流的待确认条目或 IDMP 状态。原键名保持不变。',
  ],
  [
    /^RESTORE is refused, and the key can’t be copied element by element: (.*)$/s,
    (why) => `RESTORE 被拒绝，也无法逐个元素复制这个键：${why}`,
  ],
  [
    /^The list has several items with this value\. /,
    '列表中有多个元素是这个值。只有有权运行 EVAL，或 WATCH 和 MULTI 的用户才能编辑这一个。',
  ],
  [/^An item of this size can only be removed /, '这么大的元素只能在脚本或事务中用 LSET 移除。'],
  [/^Only a value that was read whole can be changed\.$/, '只有完整读取的值才能修改。'],
  [/^Only members of up to (\d+) MB can be saved\.$/, (size) => `只能保存不超过 ${size} MB 的成员。`],
  [/^A string has no members\.$/, '字符串没有成员。'],
  [/^A score is a number, /, '分数必须是数字，例如 3、-0.5、1e6 或 inf。'],
  [/^This is not JSON: (.*)$/s, (why) => `这不是 JSON：${why}`],
  [/^Exact bytes stand between two double quotes\. /, '精确字节要写在一对双引号里。其中的引号写作 \\"。'],
  [/^only values of up to (\d+) MB are decoded$/, (size) => `只解码不超过 ${size} MB 的值`],
  [/^it is nested deeper than (\d+) levels$/, (count) => `嵌套超过 ${count} 层`],
  [/^it would take more than (\d+) MB$/, (size) => `需要的空间超过 ${size} MB`],
  [/^it takes more than ([\d.]+) s$/, (seconds) => `耗时超过 ${seconds} 秒`],
  [/^it is damaged or has another format$/, '数据已损坏，或者是另一种格式'],
  [/^it is not UTF-8$/, '它不是 UTF-8'],
  [/^references and enums of PHP /, '无法读取 PHP 的引用和枚举'],
  [/^it needs a dictionary$/, '需要压缩字典'],
]
