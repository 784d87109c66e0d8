// Loads the ledger and result named in the URL, for the pages about ledger tests and samples.
import {can, type Deps, type Translate} from '#core'
import {idPattern, type Message, notFound, Refusal} from '#lib'
import {type Ctx, formGroup, type Routes} from '#web'
import {engagementPath, engagementsPath} from '../../fieldwork/engagement/engagement.ts'
import {paperFileOf} from '../../fieldwork/paper/read-paper.ts'
import {whyNotWritten} from '../../fieldwork/paper/working-paper.ts'
import {isBarred} from '../../fieldwork/team/unimpaired.ts'
import {ledgers} from '../ledger/ledger.store.ts'
import {ledgerPath, ledgersPath, whyUntestable} from '../ledger/ledger.ts'
import {reviewed} from './explanation.ts'
import {resultsById} from './result.store.ts'

export const ledgerRoute = `${engagementsPath}/:id/ledgers/:ledgerId`

export type LedgerRead = Awaited<ReturnType<typeof readLedger>>

/**
 * Loads the ledger named in the URL and its engagement. `writes` is true if the user may test the ledger now, and `why`
 * explains why an auditor may not.
 * @throws Refusal not-found
 */
export async function readLedger(ctx: Ctx, deps: Deps) {
  const {ability, actor} = ctx.state.caller
  const {engagement, writes} = await paperFileOf(ctx, deps)
  const id = String(ctx.params.ledgerId)
  const ledger = idPattern.test(id) ? await ledgers.one(deps.db, ability, id) : undefined
  if (ledger?.engagementId !== engagement.id) throw notFound()
  const whyNot = async (): Promise<Message | null> => {
    if (!writes) return whyNotWritten(engagement) ?? {key: 'team.problem.notMember'}
    if (await isBarred(deps.db, engagement, actor.officialId, deps.clock.today())) return {key: 'team.problem.impaired'}
    const key = whyUntestable(ledger)
    return key === null ? null : {key}
  }
  const works = can(ability, 'work', 'Ledger', ledger)
  const why = works ? await whyNot() : null
  return {engagement, ledger, writes: works && why === null, why}
}

/**
 * Loads the ledger for a form, and requires that the user is an auditor on the team without an impairment.
 * @throws Refusal forbidden
 */
export async function loadForTester(ctx: Ctx, deps: Deps): Promise<LedgerRead> {
  const data = await readLedger(ctx, deps)
  const {writes, why} = data
  if (!writes && (why?.key.startsWith('team.') ?? true))
    throw new Refusal('forbidden', why ?? {key: 'refusal.forbidden'})
  return data
}

/**
 * Asserts that the ledger can be tested now. Call `loadLedgerForTester` first.
 * @throws Refusal conflict if it is too early or too late to test
 */
export function requireTestable({why}: LedgerRead): void {
  if (why) throw new Refusal('conflict', why)
}

/** The forms that test a ledger or use its results. */
export const ledgerForms = (router: Routes, deps: Deps) =>
  formGroup<LedgerRead>(router, deps, {messages: 'analysis', load: (ctx) => loadForTester(ctx, deps)})

/**
 * Loads the result named in the URL, with its explanations.
 * @throws Refusal not-found
 */
export async function resultOf(ctx: Ctx, deps: Deps, {ledger}: LedgerRead) {
  const id = String(ctx.params.resultId)
  const [result] = await resultsById(deps.db, idPattern.test(id) ? [id] : [])
  if (result?.ledgerId !== ledger.id) throw notFound()
  return reviewed(deps.db, ledger, result)
}

export const crumbsToLedger = ({engagement, ledger}: LedgerRead, t: Translate) => [
  {label: t('paper.engagements'), href: engagementsPath},
  {label: engagement.title, href: engagementPath(engagement.id)},
  {label: t('ledger.many'), href: ledgersPath(engagement.id)},
  {label: ledger.title, href: ledgerPath(ledger)},
]
