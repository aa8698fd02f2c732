import type { Rule } from './told-rules.ts'

const DISK: Readonly<Record<string, string>> = {
  'the disk is full': '磁盘已满',
  'Permission denied': '权限不足',
  'its folder does not exist': '所在的文件夹不存在',
}

/** What is counted, by how its sentence begins. */
const COUNTED: readonly (readonly [string, string])[] = [
  ['Keys that this primary evicted during the job', '这个主节点因内存已满而在任务期间淘汰的键'],
  ['Keys that were evicted or deleted after', '写入后被淘汰或删除的键'],
  ['Keys that had another type, length or expiry', '复查时类型、长度或过期时间不符的键'],
  ['Keys that were written, but could not', '已写入但无法复查的键'],
  ['Keys that are missing in the target’s count', '目标比应有数量少的键（被淘汰、过期或删除）'],
  ['Keys that a last scan found without', '最后一次扫描发现过期时间没有更改的键'],
  ['Keys that an import would not find', '导入时在保存的文件中会找不到的键'],
  ['Keys that were not copied, since their names', '因键名与前缀不符而没有复制的键'],
  ['Lines that repeat an earlier key', '与前面的键重复的行（只保留其中一个值）'],
  ['Pending entries of streams that were left out', '因消息已被删除而省略的待处理条目'],
  ['Entries released by XNACK', '因目标没有 XNACK 而归入消费者 "" 的已释放条目'],
  ['Streams that lost their IDMP settings', '因目标没有 XCFGSET 而丢失 IDMP 设置的流'],
  ['IDMP ids of streams', '因没有命令可以读取而省略的 IDMP 标识'],
  ['Consumers of streams whose idle time', '空闲时间重新计算的消费者'],
  ['Streams without their counters', '因目标不支持而没有保留已添加和已读取条目计数的流'],
  ['Keys that had expired, and', '已过期而没有写入的键'],
  ['Fields of hashes that had expired', '已过期而没有写入的哈希字段'],
  ['Keys whose TTL counts from', 'TTL 从导入时算起的键'],
  ['Names that begin or end with a blank', '以空白开头或结尾的键名（空白会保留）'],
  ['Rows with a name or value in quotes', '键名或值带引号的行（引号会保留）'],
  ['Rows that repeat the header', '与表头相同而跳过的行'],
]

const COLUMNS: Readonly<Record<string, string>> = {
  'an expiry': '像是过期时间，但会被忽略。请在名为“ttl”的列中给出剩余的秒数',
  'a field or member':
    '像是字段或成员，但会被忽略。请让每个键只占一行，加上“type”列，值写成 [["field","value"]] 的形式',
  'a type': '像是类型，但会被忽略。请把它改名为“type”',
  'a database': '像是数据库，但会被忽略。请为每个数据库各建一个不含此列的文件，分别导入',
}

/** Why a server may not hold the data of a job, by how its sentence goes on after the address. */
const OTHER_DATA: readonly (readonly [string, string])[] = [
  ['does not belong to the cluster', '不属于确认任务时的那个集群。'],
  ['was connected anew, and without INFO', '已重新连接，而没有 INFO 就无法检查它是否仍保存着确认任务时的数据。'],
  ['is the single endpoint of a proxy', '是代理的单一入口，任务无法经由它检查每个节点。请直接连接集群。'],
  ['is not the server that the job', '不是确认任务时的那台服务器，或者已经重启。'],
  ['has a copy of the data that the job', '有确认任务时那份数据的副本，但哨兵和原主节点都没有表明它已接替主节点。'],
]

const OF_JOBS: readonly Rule[] = [
  ...OTHER_DATA.flatMap(([start, words]): Rule[] => [
    [
      new RegExp(`^(\\S+) ${start}.* Open this dialog again\\.$`),
      (address) => `${address} ${words}请重新打开此对话框。`,
    ],
    [new RegExp(`^(\\S+) ${start}.*$`), (address) => `${address} ${words}`],
  ]),
  [
    /^This address leads to another cluster now.*$/,
    '此地址现在通向另一个集群，因此连接已被设为只读。若要更改该集群，请重新连接或关闭只读。',
  ],
  [/^This replica has copied other data since.*$/, '统计键之后，这个副本已同步了另一份数据。请重新打开此对话框。'],
  [
    /^(\w+) ran on this server, so the database.*$/,
    (name) => `这台服务器执行了 ${name}，数据库中的键可能已不是确认任务时的那些。`,
  ],
  [
    /^([A-Z ]+) ran on this server during the job.*$/,
    (name) => `这台服务器在任务期间执行了 ${name}，已写入的内容可能丢失。`,
  ],
  [
    /^This server has hash fields that expire, but no HPTTL.*$/,
    '这台服务器有带过期时间的哈希字段，但没有 HPTTL 命令，因此结果中缺少这些过期时间。',
  ],
  ...COUNTED.map(([start, words]): Rule => [
    new RegExp(`^${start}.*: ([\\d,]+)\\.$`),
    (count) => `${words}：${count}。`,
  ]),
  [/^It could not be checked whether the target evicted.*$/, 'INFO 没有给出信息，无法检查目标是否淘汰了其他键。'],
  [/^INFO did not tell whether the target evicted.*$/, 'INFO 没有给出目标是否淘汰了其他键，因此只比较了键的数量。'],
  [/^Of the keys that were read back early.*$/, '提前复查过的键在结束时只抽查了一部分，因此丢失的可能更多。'],
  [/^These columns were ignored: (.+)$/, (names) => `以下列被忽略：${names}`],
  [/^The file does not say when it was made.*$/, '文件没有记录生成时间，因此无法从现在起重新计算过期时间。'],
  [/^This primary was not scanned to its end.*$/, '这个主节点没有扫描完，上面可能还有这样的键。'],
  [/^This primary could not be checked afterwards.*$/, '事后无法复查这个主节点，所做的更改可能因它或它的副本而失效。'],
  [
    /^This primary failed or was replaced during the job.*$/,
    '这个主节点在任务期间发生故障或被取代，它已确认的写入可能丢失。',
  ],
  [
    /^This primary failed or was replaced while it was read.*$/,
    '这个主节点在读取期间发生故障或被取代，它当时丢失的键不在结果中。',
  ],
  [/^The scan of this shard began anew here.*$/, '发生故障转移或连接中断后，该分片的扫描在此节点重新开始。'],
  [/^Some slots have no primary, so nobody could be asked.*$/, '有些槽没有主节点，无法查询其中的键。'],
  [/^Slots were moving, so the scan may have missed keys\.$/, '有槽正在迁移，扫描可能漏掉了一些键。'],
  [/^A last scan found keys that still match\.$/, '最后一次扫描发现仍有匹配的键。'],
  [/^There were too many keys to remember them all.*$/, '键太多，无法全部记住，重复出现的键可能被计数两次。'],
  [
    /^Scripts are not allowed here, so type and expiry.*$/,
    '这里不允许脚本，因此类型和过期时间是在更改每个键之前片刻检查的。',
  ],
  [
    /^DUMP and RESTORE don’t work between these servers.*$/,
    '这些服务器之间无法使用 DUMP 和 RESTORE，因此值是逐个元素复制的。',
  ],
  [/^The connection was made read-only\.$/, '连接已被设为只读。'],
  [/^The connection was closed\.$/, '连接已关闭。'],
  [/^(\d+) jobs are running already.*$/, (count) => `已有 ${count} 个任务在运行，请等待或停止其中一个。`],
  [/^the job is still running$/, '任务仍在运行。'],
  [
    /^it can’t be told whether source and target are one server.*$/,
    '无法判断源和目标是否为同一台服务器。请不要替换已有的键，或以有 INFO 权限的用户连接两端。',
  ],
  [/^each key would be copied onto itself.*$/, '每个键都会复制到它自己上。请换一个前缀、数据库或服务器。'],
  [/^(.+) exists already; choose another name$/, (path) => `${path} 已存在，请换一个名称。`],
  [
    /^(.+) can't be written: (the disk is full|Permission denied|its folder does not exist|E[A-Z]+)$/,
    (path, why) => `无法写入 ${path}：${DISK[why] ?? why}`,
  ],
]

const OF_KEYS: readonly Rule[] = [
  [/^(\d+) of its entries were trimmed or deleted.*$/, (count) => `它有 ${count} 个条目在读到之前已被裁剪或删除`],
  [/^it is on a node that does not serve its slot.*$/, '它所在的节点不负责它的槽，因此无法读取'],
  [/^it was written, but was gone when it was read back$/, '已写入，但复查时已不存在'],
  [
    /^it had another (type|expiry) when it was read back$/,
    (what) => `复查时它的${what === 'type' ? '类型' : '过期时间'}不符`,
  ],
  [
    /^its length was (\d+) instead of (\d+) when.*$/,
    (found, written) => `复查时它的长度是 ${found}，而不是 ${written}`,
  ],
  [
    /^a value of this type can only go as a dump.*$/,
    '这种类型的值只能以 DUMP 的形式传送，而目标拒绝了它：目标版本较旧、种类不同，或数据已损坏',
  ],
  [
    /^some of its fields expire, which the target.*$/,
    '它的部分字段有过期时间，而目标不支持（需要 Redis 7.4 或 Valkey 9）',
  ],
  [
    /^this user may write neither slotscope:draft.*$/,
    '它的值需要先在别处构建，而此用户既不能写入 slotscope:draft:*，也不能写入以此键名开头的键',
  ],
  [/^the scan did not meet it.*$/, '扫描时没有遇到它，可能是之后写入的'],
  [/^it was deleted but is there again.*$/, '已删除但再次出现：有客户端写入了它，或仍保有它的副本接替了主节点'],
  [/^it has no expiry, or is gone$/, '它没有过期时间，或已不存在'],
  [/^it has changed and no longer matches$/, '它已被更改，不再匹配'],
  [/^the reply makes no sense$/, '无法理解服务器的回复'],
  [/^its groups have more than 20,000 pending entries$/, '它的消费者组有超过 20,000 条待处理条目'],
  [/^it changed while it was read$/, '读取期间它被更改了'],
  [/^the job was stopped in the middle of this key$/, '任务在处理此键的中途被停止'],
  [/^it has fewer cells than the header and no line end.*$/, '这一行的单元格比表头少，也没有换行符，可能被截断了'],
  [/^the server answers too slowly to tell when it expires$/, '服务器应答太慢，无法确定它的过期时间'],
  [/^the target took so long that its fields would expire too late$/, '目标耗时太久，其字段会过期得太晚'],
  [/^a value of this type can only be read at once.*$/, '这种类型的值只能一次读完，而它超过了 8 MB'],
  [/^a key of that name exists already$/, '已存在同名的键'],
  [/^a part of its value was lost on the node.*$/, '写入期间，它的部分值在节点上丢失了'],
  [/^its name does not begin with the old prefix$/, '键名不以要去掉的前缀开头'],
  [/^its name has the new prefix already$/, '键名已带有新前缀'],
  [/^its copy would have the old prefix too$/, '复制出的键名仍会带有要去掉的前缀'],
  [/^its elements are too large for a line of 16 MB$/, '它的元素太大，一行 16 MB 放不下'],
  [/^its value is too large for a cell of a spreadsheet.*$/, '值太大，电子表格的单元格放不下（JSON Lines 没有此限制）'],
]

const OF_FILES: readonly Rule[] = [
  [
    /^the column "(.*)" looks like (an expiry|a field or member|a type|a database), but.*$/,
    (name, what) => `列“${name}”${COLUMNS[what]}；如果它另有含义，请删去此列。`,
  ],
  [
    /^this file holds keys and DUMP payloads in hex.*$/,
    '文件中是十六进制的键和 DUMP 数据，一些其他的 Redis 图形工具这样导出。请用生成它的工具导入。',
  ],
  [
    /^this file is a list of commands, not a table; run it with: (.+)$/,
    (line) => `这是命令列表，不是表格。请这样运行它：${line}`,
  ],
  [/^its ttl looks like a Unix time.*$/, 'ttl 像是 Unix 时间，而它应当是键剩余的秒数（少于 20 年；不过期则留空）'],
  [/^its expiry looks like a date.*$/, '过期时间像是日期；请在名为 "ttl" 的列中填写键剩余的秒数'],
  [/^its expiry is not a Unix time in milliseconds.*$/, '过期时间不是以毫秒计的 Unix 时间（如 1900000000000）'],
  [/^it has a field or member twice.*$/, '同一个字段或成员出现两次，且值不同'],
  [
    /^it looks like a row, but stands above the header.*$/,
    '这一行像是数据，却在表头之上；请把表头移到最前，或删除这一行',
  ],
  [/^this file joins exports of different databases.*$/, '此文件拼接了不同数据库或哨兵组的导出；请分别导入。'],
  [
    /^This file was exported from database (\S+) of the Sentinel group (.+)\.$/,
    (db, group) => `此文件导出自哨兵组 ${group} 的数据库 ${db}。`,
  ],
  [/^This file was exported from database (\S+)\.$/, (db) => `此文件导出自数据库 ${db}。`],
  [/^it repeats the header$/, '这一行与表头相同'],
  [/^a later line has the same key$/, '后面有一行的键与它相同'],
  [/^the file has to be chosen again$/, '请重新选择文件。'],
  [/^The file is cut off: the end of the export is missing\.$/, '文件被截断：缺少导出的结尾。'],
  [/^The export that made this file was incomplete\.$/, '生成此文件的那次导出没有全部完成。'],
  [/^The file has more or fewer keys than its export wrote\.$/, '文件中的键数与导出时写入的不一致。'],
  [/^this export is from a newer version of Slotscope$/, '此文件由更新版本的 Slotscope 导出。'],
  [/^this is a workbook, an archive or a snapshot.*$/, '这是工作簿、压缩包或快照。只能导入 CSV 和 JSON Lines。'],
  [/^this file is one JSON document.*$/, '这是一个完整的 JSON 文档，而 JSON Lines 要求每行一个对象。'],
  [/^it looks like a row of totals$/, '这一行像是合计行'],
  [/^this file is empty$/, '文件是空的。'],
  [
    /^this file is neither in UTF-8 nor in UTF-16.*$/,
    '文件既不是 UTF-8 也不是 UTF-16。请另存为 UTF-8（电子表格中称为“CSV UTF-8”）后重新选择。',
  ],
  [/^this file ends in the middle of a character.*$/, '文件在一个字符的中间结束：它被截断了，或者不是 UTF-8。'],
  [/^this file has no header with the columns.*$/, '文件没有包含“key”和“value”两列的表头，请在第一行加上。'],
  [/^two columns in line (\d+) have the same meaning.*$/, (line) => `第 ${line} 行有两列含义相同，请删去其中一列。`],
  [/^line (\d+) is longer than 16 MB$/, (line) => `第 ${line} 行超过 16 MB。`],
  [
    /^the row at line (\d+) is longer than 2 MB.*$/,
    (line) => `从第 ${line} 行开始的记录超过 2 MB，可能缺少结束的引号。`,
  ],
  [/^its field "(.*)" is missing, wrong or unknown$/, (name) => `字段“${name}”缺失、有误或未知`],
  [/^its value does not have the form of a (\w+): (.+)$/, (type, form) => `值不符合 ${type} 的格式：${form}`],
  [/^its type is unknown$/, '类型未知'],
  [/^its value has no elements$/, '值中没有元素'],
  [/^a part of its value is missing in the file$/, '文件中缺少它的部分值'],
  [/^it is not one JSON object$/, '这一行不是一个 JSON 对象'],
  [/^it is cut off$/, '这一行被截断了'],
  [
    /^its quotes do not match, so nothing was read up to line (\d+)$/,
    (line) => `引号不匹配，直到第 ${line} 行的内容都没有读取`,
  ],
  [/^it has no key$/, '没有键名'],
  [/^it has more cells than the header.*$/, '单元格比表头多（含分隔符的值需要加引号）'],
  [
    /^a space before an opening quote has split its cell; remove that space$/,
    '左引号前的空格使单元格被拆开；请删除该空格',
  ],
  [/^it has no cell for the value$/, '没有值的单元格'],
  [/^the export left out its value, which was too large$/, '它的值太大，导出时被省略了'],
  [/^only a string can have a value that is not JSON$/, '除 string 外，其他类型的值必须是 JSON'],
  [/^its ttl is not a whole number of seconds above 0.*$/, 'ttl 不是大于 0 的整数秒（请只写数字，如 86400）'],
]

export const BULK: readonly Rule[] = [...OF_JOBS, ...OF_KEYS, ...OF_FILES]
