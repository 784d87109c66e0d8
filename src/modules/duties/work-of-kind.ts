// What one kind of duty adds to the pattern that all share.
import type {Caller, Deps, Reader, Translate, Tx} from '#core'
import type {Message} from '#lib'
import type {Lang} from '#thai'
import type {Panel} from '#web'
import type {DutyTable, ItemTable} from './duty.ts'

/** `may` is false in all once the year is closed. */
export type Reading = {
  deps: Deps
  caller: Caller
  duty: DutyTable
  may: {keep: boolean; answer: boolean}
  lang: Lang
  t: Translate
}

/** What the reader can do now. `next`: the record waits for it. */
export type ActionLink = {name: string; label: string; href: string; next: boolean}

/** `leads`: what comes next is one of its own ways, and none of the pattern's. */
export type Section = {main?: Panel[]; aside?: Panel[]; ways?: ActionLink[]; leads?: boolean}

/** `wordDemand` returns the text that the item's page shows for a demand of the list. */
export type ItemSection = Section & {wordDemand?(text: string): string}

export type DutyKindHooks = {
  /** On the page of the year, above its items. */
  year?(reading: Reading): Promise<Section>
  /** On the page of an item, above its evidence. */
  item?(reading: Reading, item: ItemTable): Promise<ItemSection>
  /** Whether listed items are now answered in a form of the kind's own, which marks them done with `finishItem`. */
  ownAnswer?(db: Reader, duty: DutyTable): Promise<boolean>
  /** Why the year cannot be closed yet, beside items that are open. */
  hindrances?(db: Reader, duty: DutyTable): Promise<Message[]>
  /** Keeps its own papers as the year closes. */
  closing?(tx: Tx, deps: Deps, duty: DutyTable): Promise<void>
  /** Takes over what last year's items and the year itself had; `pairs` are the items with the same code. */
  copy?(
    tx: Tx,
    years: {from: DutyTable; to: DutyTable},
    pairs: {from: ItemTable; to: ItemTable}[],
    deps: Deps,
  ): Promise<void>
}
