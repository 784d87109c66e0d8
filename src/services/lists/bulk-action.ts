// The declaration of an action on many records, which every list of such records offers for its ticked rows.
import {type Ability, type Actor, type Deps, listEnabledModules, type Reader, type Translate, type Tx} from '#core'
import {type Problem, Refusal} from '#lib'
import type {Day, Lang} from '#thai'
import type {Fields, Input, WidgetOverrides} from '#web'
import type {ListQuery, ListRequest} from './list.ts'

type Awaitable<T> = T | Promise<T>

export type BulkContext = {
  deps: Deps
  db: Reader
  /** The transaction in which the plan will be written, or null for a preview. */
  tx: Tx | null
  ability: Ability
  actor: Actor
  today: Day
  lang: Lang
  t: Translate
}

/** What would happen to one record, in the reader's words. A record with refusals is left out. */
export type BulkOutcome = {id: string; change?: string; warnings?: readonly string[]; refusals?: readonly string[]}

export type BulkPlan = {
  /** One for each record. */
  outcomes: readonly BulkOutcome[]
  /** Writes all changes that were not refused. It may return the address to show next, in place of the list. */
  write(tx: Tx): Promise<unknown>
}

export type BulkAction<
  Row extends {id: string} = {id: string},
  F extends Fields = Fields,
  RF extends Fields = Fields,
> = {
  /** The address of its form. */
  path: string
  /** The prefix of the messages `title`, `lead`, `submit` and `said`. The last two get the `count` of accepted records. */
  messages: string
  /** The lists whose `ticks` name this kind of record offer the action. */
  kind: string
  /** The list to return to, if the address names none. */
  listPath: string
  allows(ability: Ability, actor: Actor): boolean
  /** Loads those of the records that the user may see. With `context.tx`, it locks what the plan will change. */
  load(context: BulkContext, ids: string[]): Promise<readonly Row[]>
  describe(row: Row, context: BulkContext): {name: string; under?: string | null}
  /** The fields that apply to all records. Their values must survive JSON, because a job may receive them. */
  fields?: F
  /** The optional one-line fields that each record has, for the values that are entered in `fields` so far. */
  rowFields?(entered: Readonly<Record<string, unknown>>): Partial<RF>
  widgets?(context: BulkContext, rows: readonly Row[]): Awaitable<WidgetOverrides<NoInfer<F>>>
  /** Proposes values. `query` has the `suggested` values of the list. A complete proposal is previewed at once. */
  suggest?(context: BulkContext, rows: readonly Row[], query: ListQuery): Awaitable<object>
  /** Validates rules that span several fields. A field that failed its own validation is undefined in `input`. */
  check?(input: Partial<Input<NoInfer<F>>>, context: BulkContext): Awaitable<readonly Problem[]>
  /**
   * Finds out what would change, with the checks of the form for one record and with queries on sets. It writes nothing.
   * It runs for the preview and again before writing, and nothing is written if the outcomes differ.
   * @throws Refusal to refuse the whole selection
   */
  plan(
    context: BulkContext,
    rows: readonly Row[],
    input: Input<NoInfer<F>>,
    rowInputOf: (id: string) => Partial<Input<NoInfer<RF>>>,
  ): Promise<BulkPlan>
}

declare module '#core' {
  interface Module {
    /** Loads all bulk actions of the module. Its `pages` serve each with `serveBulkAction`. */
    bulkActions?(): Promise<readonly BulkAction[]>
  }
}

export const defineBulkAction = <Row extends {id: string}, F extends Fields, RF extends Fields = Record<never, never>>(
  action: BulkAction<Row, F, RF>,
) => action as unknown as BulkAction

/** Lists the bulk actions of the enabled modules that this user may use. */
export async function listBulkActions({deps, ability, actor}: Pick<ListRequest, 'deps' | 'ability' | 'actor'>) {
  const declared = await Promise.all(listEnabledModules(deps, {ability}).map((module) => module.bulkActions?.() ?? []))
  return declared.flat().filter((action) => action.allows(ability, actor))
}

/** Runs the checks of one record, and returns the messages of the `Refusal` that they throw. */
export async function listRefusals(t: Translate, check: () => unknown): Promise<string[]> {
  try {
    await check()
    return []
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    const messages = error.problems.length > 0 ? error.problems.map(({message}) => message) : [error.reason]
    return messages.map(({key, values}) => t(key, values))
  }
}
