// Loads the ledger and result named in the URL, for the pages about ledger tests and samples.
import {can, type Deps, type Translate} from '#core'
import {idPattern, type Message, notFound, Refusal} from '#lib'
import {type Ctx, formGroup, type Routes} from '#web'
import {engagementPath, engagementsPath} from '../../fieldwork/engagement/engagement.ts'
import {loadEngagementForWorkingPapers} from '../../fieldwork/paper/read-paper.ts'
import {getWorkingPaperReadOnlyReason} from '../../fieldwork/paper/working-paper.ts'
import {isBarredByImpairment} from '../../fieldwork/team/unimpaired.ts'
import {ledgers} from '../ledger/ledger.store.ts'
import {getLedgerUntestableReason, ledgerPath, ledgersPath} from '../ledger/ledger.ts'
import {applyAuditorExplanations} from './explanation.ts'
import {ledgerResultsByIds} from './result.store.ts'

export const ledgerRoute = `${engagementsPath}/:id/ledgers/:ledgerId`

export type LedgerContext = Awaited<ReturnType<typeof loadLedgerContext>>

/**
 * Loads the ledger named in the URL and its engagement. `writes` is true if the user may test the ledger now, and `why`
 * explains why an auditor may not.
 * @throws Refusal not-found
 */
export async function loadLedgerContext(ctx: Ctx, deps: Deps) {
  const {ability, actor} = ctx.state.caller
  const {engagement, writes} = await loadEngagementForWorkingPapers(ctx, deps)
  const id = String(ctx.params.ledgerId)
  const ledger = idPattern.test(id) ? await ledgers.one(deps.db, ability, id) : undefined
  if (ledger?.engagementId !== engagement.id) throw notFound()
  const whyNot = async (): Promise<Message | null> => {
    if (!writes) return getWorkingPaperReadOnlyReason(engagement) ?? {key: 'team.problem.notMember'}
    if (await isBarredByImpairment(deps.db, engagement, actor.officialId, deps.clock.today()))
      return {key: 'team.problem.impaired'}
    const key = getLedgerUntestableReason(ledger)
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
export async function loadLedgerForTeamAuditor(ctx: Ctx, deps: Deps): Promise<LedgerContext> {
  const data = await loadLedgerContext(ctx, deps)
  const {writes, why} = data
  if (!writes && (why?.key.startsWith('team.') ?? true))
    throw new Refusal('forbidden', why ?? {key: 'refusal.forbidden'})
  return data
}

/**
 * Asserts that the ledger can be tested now. Call `loadLedgerForTeamAuditor` first.
 * @throws Refusal conflict if it is too early or too late to test
 */
export function assertLedgerTestable({why}: LedgerContext): void {
  if (why) throw new Refusal('conflict', why)
}

/** The forms that test a ledger or use its results. */
export const createLedgerAnalysisFormGroup = (router: Routes, deps: Deps) =>
  formGroup<LedgerContext>(router, deps, {messages: 'analysis', load: (ctx) => loadLedgerForTeamAuditor(ctx, deps)})

/**
 * Loads the result named in the URL, with its explanations.
 * @throws Refusal not-found
 */
export async function loadRequestedResult(ctx: Ctx, deps: Deps, {ledger}: LedgerContext) {
  const id = String(ctx.params.resultId)
  const [result] = await ledgerResultsByIds(deps.db, idPattern.test(id) ? [id] : [])
  if (result?.ledgerId !== ledger.id) throw notFound()
  return applyAuditorExplanations(deps.db, ledger, result)
}

export const ledgerCrumbs = ({engagement, ledger}: LedgerContext, t: Translate) => [
  {label: t('paper.engagements'), href: engagementsPath},
  {label: engagement.title, href: engagementPath(engagement.id)},
  {label: t('ledger.many'), href: ledgersPath(engagement.id)},
  {label: ledger.title, href: ledgerPath(ledger)},
]
