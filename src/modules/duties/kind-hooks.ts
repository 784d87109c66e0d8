// The hooks by which a type of duty extends the pages and workflow shared by all duties.
import type {Caller, Deps, Reader, Translate, Tx} from '#core'
import type {Message} from '#lib'
import type {Lang} from '#thai'
import type {Panel} from '#web'
import type {DutyItemTable, DutyTable} from './duty.ts'

/** The context for rendering a duty page. Every flag in `may` is false once the year is closed. */
export type DutyPageContext = {
  deps: Deps
  caller: Caller
  duty: DutyTable
  may: {keep: boolean; answer: boolean}
  lang: Lang
  t: Translate
}

/** A link to an action that the user can take. `next` marks the expected next step. */
export type ActionLink = {name: string; label: string; href: string; next: boolean}

/**
 * The panels and action links (`ways`) that a type of duty adds to a page. If `leads` is set, none of the standard
 * links is marked as the next step.
 */
export type DutySection = {main?: Panel[]; aside?: Panel[]; ways?: ActionLink[]; leads?: boolean}

/** A section of a duty item's page. `wordDemand` adjusts the displayed text of a checklist requirement. */
export type DutyItemSection = DutySection & {wordDemand?(text: string): string}

export type DutyKindHooks = {
  /** Builds the section shown above the items on a duty year's page. */
  year?(reading: DutyPageContext): Promise<DutySection>
  /** Builds the section shown above the evidence on an item's page. */
  item?(reading: DutyPageContext, item: DutyItemTable): Promise<DutyItemSection>
  /**
   * Returns true if this duty currently uses its own form for answering checklist items, instead of the standard form.
   * That form must mark items as done by calling `finishDutyItem`.
   */
  ownAnswer?(db: Reader, duty: DutyTable): Promise<boolean>
  /** Lists the reasons, other than open items, why the year cannot be closed yet. */
  hindrances?(db: Reader, duty: DutyTable): Promise<Message[]>
  /** Archives this duty's own documents when the year is closed. */
  closing?(tx: Tx, deps: Deps, duty: DutyTable): Promise<void>
  /**
   * Copies this duty's data from the previous year to a new year. `pairs` links each old item to its new counterpart.
   */
  copy?(
    tx: Tx,
    years: {from: DutyTable; to: DutyTable},
    pairs: {from: DutyItemTable; to: DutyItemTable}[],
    deps: Deps,
  ): Promise<void>
}
