import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { ACL_CATEGORIES, aclCategoriesOf } from '../commands/acl-categories.ts'
import type { AclCategory, AnyCommand } from '../commands/any-command.ts'

/**
 * The commands as access rules know them: by their original names, so that `rename-command` changes nothing about who may run
 * what (ACLLookupCommand).
 */
export class CommandCatalogue {
  /** Every command, each container followed by its subcommands. */
  readonly all: readonly AnyCommand[]
  private readonly names = new Map<AnyCommand, string>()
  private readonly byName = new Map<string, AnyCommand>()
  private readonly parents = new Map<AnyCommand, AnyCommand>()
  private readonly byCategory = new Map<AclCategory, readonly AnyCommand[]>()

  constructor(specs: readonly AnyCommand[]) {
    for (const spec of specs) {
      this.add(spec, spec.name)
      for (const sub of spec.subcommands ?? []) {
        this.add(sub, `${spec.name}|${sub.name}`)
        this.parents.set(sub, spec)
      }
    }
    this.all = [...this.names.keys()]
    const categories = this.all.map(aclCategoriesOf)
    for (const category of ACL_CATEGORIES)
      this.byCategory.set(
        category,
        this.all.filter((_, index) => categories[index]!.includes(category)),
      )
  }

  /** Finds a command by its full name, like "get" or "config|set", in any case. */
  find(name: Bytes): AnyCommand | undefined {
    return this.byName.get(asciiLower(name))
  }

  fullName(spec: AnyCommand): string {
    return this.names.get(spec) ?? spec.name
  }

  isSubcommand(spec: AnyCommand): boolean {
    return this.parents.has(spec)
  }

  /** The commands of a category, including subcommands; undefined if there is no such category. */
  inCategory(name: Bytes): readonly AnyCommand[] | undefined {
    const category = ACL_CATEGORIES.find((known) => known === asciiLower(name))
    return category && this.byCategory.get(category)
  }

  private add(spec: AnyCommand, fullName: string): void {
    this.names.set(spec, fullName)
    this.byName.set(fullName, spec)
  }
}
