// Page models for tort cases: the page of one case, and the panel on a finding's page.
import {type Action, can, type Translate, translator} from '#core'
import type {FileView} from '#services/files'
import {type RecordTimeline, toHistoryViewModel} from '#services/history'
import {type Day, daysBetween, formatBaht, formatDay} from '#thai'
import {fact, type PageViewerContext, type PanelLoader, pageHead} from '#web'
import {calculateFindingBalance} from '../finding/balance.ts'
import {type FindingRow, findings} from '../finding/finding.store.ts'
import {findingPath} from '../finding/finding.ts'
import type {FindingTable} from '../finding/tables.ts'
import type {TortCaseTable, TortStepKind, TortStepTable} from './tables.ts'
import {listTortSummaries, type TortSummary} from './tort.store.ts'
import {
  activeTortSteps,
  calculateTortStatus,
  hasDamage,
  listAllowedTortSteps,
  type TortStage,
  type TortStatus,
  type TortTimeLimitName,
  type TortTimeLimits,
  tortPath,
  tortStages,
  tortsPath,
  tortTimeLimitNames,
} from './tort.ts'

function daysText(day: Day, today: Day, t: Translate): string {
  const left = daysBetween(today, day)
  return t(left < 0 ? 'auditee.daysLate' : 'auditee.daysLeft', {days: Math.abs(left)})
}

const isLate = ({due}: Pick<TortStatus, 'due'>, today: Day): boolean => due !== null && due.on < today

export const tortStateTones = {waiting: 'neutral', open: 'info', late: 'attention', closed: 'good'}

type TortProgress = Pick<TortSummary, 'next' | 'due' | 'caseId'>

export function getTortState(tort: TortProgress, today: Day): keyof typeof tortStateTones {
  if (tort.next === null) return 'closed'
  if (isLate(tort, today)) return 'late'
  return tort.caseId ? 'open' : 'waiting'
}

function tortBadge(tort: TortProgress, today: Day, t: Translate) {
  const state = getTortState(tort, today)
  return {tone: tortStateTones[state], label: t(`tort.state.${state}`)}
}

/**
 * Returns a warning if the case's finding was withdrawn or no longer states any damage. The case continues, because
 * only the agency can end it.
 */
export const groundlessText = (finding: Pick<TortSummary, 'state' | 'damage'>, t: Translate): string | null =>
  hasDamage(finding) ? null : t(`tort.groundless.${finding.state === 'withdrawn' ? 'withdrawn' : 'amended'}`)

function moneyFacts({amount, basis, recovered, outstanding}: TortStatus, finding: FindingTable, t: Translate) {
  const rest = calculateFindingBalance({...finding, recovered}).outstanding
  const sums = {toReturn: finding.toReturn ?? 0, returned: finding.returned ?? 0, recovered, rest: rest ?? 0}
  const note = rest === null ? t('tort.balance.none') : t('tort.balance.beside', sums)
  const baht = (satang: number) => t('audit.baht', {amount: formatBaht(satang)})
  return [
    fact(t('tort.amount'), baht(amount), {note: t(`tort.basis.${basis ?? 'finding'}`)}),
    fact(t('tort.recovered'), baht(recovered)),
    fact(t('tort.outstanding'), baht(outstanding), {note}),
  ]
}

/**
 * Builds the tort panel on the page of a finding with damage. For a draft or closed finding without a case, the panel
 * only links to the tort page.
 */
export const tortPanels: PanelLoader = async ({db, clock}, {ability}, {subject, id}, lang) => {
  const finding = subject === 'Finding' ? await findings.one(db, ability, id) : undefined
  if (!finding) return []
  const today = clock.today()
  const t = translator(lang)
  const [tort] = await listTortSummaries(db, ability, [id], today)
  if (!tort && !hasDamage(finding)) return []
  const next = tort?.next
    ? [
        fact(t('tort.list.next'), t(`tort.next.${tort.next}`), {
          note: tort.due && t('tort.dueWords', {day: tort.due.on, left: daysText(tort.due.on, today, t)}),
        }),
      ]
    : []
  const badge = tortBadge(tort ?? {next: 'report', due: null, caseId: null}, today, t)
  const model = {
    href: tortPath(id),
    badge,
    // A case with no next step is folded under this title.
    closedTitle: tort && !tort.next && !groundlessText(finding, t) ? `${t('tort.many')} · ${badge.label}` : null,
    groundless: groundlessText(finding, t),
    facts: tort ? [...next, ...moneyFacts(tort, finding, t)] : [],
  }
  return [{view: 'audit/tort/_panel', model}]
}

/**
 * A tort case with its finding and all its steps, including withdrawn steps. `of` is the record for permission checks,
 * and exists even before the case is opened.
 */
export type LoadedTortCase = {
  finding: FindingRow
  row: TortCaseTable | undefined
  of: Pick<TortCaseTable, 'unitId' | 'auditorId'>
  steps: TortStepTable[]
  /** The current impairment to the independence of the auditor in charge, if any. */
  bar: string | null
}

type TortPageExtras = {
  limits: TortTimeLimits
  auditorName: string | null
  files: ReadonlyMap<string, FileView[]>
  history: RecordTimeline
}

export const tortCrumb = (t: Translate) => ({label: t('tort.many'), href: tortsPath})

const limitValue = (name: TortTimeLimitName, limits: TortTimeLimits, t: Translate) =>
  t(`setting.known.audit.tort.${name}.unit`, {count: limits[name]})

/**
 * Builds the page of a tort case. Details of who may be liable are omitted unless the user has the `confide`
 * permission.
 */
export function tortPage(read: LoadedTortCase, extras: TortPageExtras, reader: PageViewerContext) {
  const {finding, row, of, steps} = read
  const {ability, lang, today, t} = reader
  const {limits} = extras
  const may = (action: Action<'TortCase'>) => can(ability, action, 'TortCase', of)
  const path = tortPath(finding.id)
  const taken = activeTortSteps(steps)
  const status = calculateTortStatus(finding, taken, limits)
  const expected: readonly TortStepKind[] = status.next === null ? [] : tortStages[status.next]
  const possible = may('edit') ? listAllowedTortSteps(finding, taken) : []
  const link = (kind: TortStepKind, label: string) => ({label: t(label), href: `${path}/steps/new/${kind}`})
  const confided = may('confide')
  const groundless = groundlessText(finding, t)
  const returned = finding.returned ? t('audit.baht', {amount: formatBaht(finding.returned)}) : null
  return {
    ...pageHead(finding.title, tortCrumb(t)),
    lead: t('tort.lead', {agency: finding.agencyName}),
    badge: tortBadge({...status, caseId: row?.id ?? null}, today, t),
    groundless: groundless && {
      tone: 'attention',
      title: groundless,
      text: status.next && t('tort.groundless.todo'),
      items: null,
    },
    impaired:
      read.bar && status.next && can(ability, 'confide', 'TortCase', of)
        ? {tone: 'attention', title: t('tort.impaired', {what: read.bar}), text: t('tort.impairedTodo'), items: null}
        : null,
    path: buildStageProgress(taken, status.next, reader),
    next: buildNextStepNotice(status, limits, reader),
    ways: possible.filter((kind) => expected.includes(kind)).map((kind) => link(kind, `tort.record.${kind}`)),
    otherWays: [
      ...possible
        .filter((kind) => !expected.includes(kind) && (kind !== 'closed' || may('settle')))
        .map((kind) => link(kind, kind === 'closed' ? 'tort.record.early' : `tort.record.${kind}`)),
      ...(may('edit') && taken.length > 0 ? [{label: t('tort.withdrawal.title'), href: `${path}/withdrawal`}] : []),
      ...(row && may('settle') ? [{label: t('tort.handover.title'), href: `${path}/handover`}] : []),
    ],
    secrecy: t(confided ? 'tort.secret' : 'tort.withheld'),
    steps: steps.toReversed().map((step) => ({
      id: step.id,
      kind: step.kind,
      what: t(`tort.kind.${step.kind}`),
      outcome: step.outcome && t(`tort.outcome.${step.outcome}`),
      onDay: step.onDay,
      letter: step.letter,
      amount: step.amount,
      occurredOn: step.occurredOn,
      nextDueOn: step.nextDueOn,
      by: step.recordedByName,
      withdrawn: step.withdrawnReason !== null,
      withdrawnReason: confided ? step.withdrawnReason : null,
      persons: confided ? step.persons : null,
      words: confided ? step.words : null,
      files: (confided && extras.files.get(step.id)) || [],
      correct: may('edit') && step.withdrawnReason === null ? `${path}/steps/${step.id}` : null,
    })),
    amount: status.amount,
    recovered: status.recovered,
    outstanding: status.outstanding,
    money: [
      ...moneyFacts(status, finding, t),
      ...(returned ? [fact(t('tort.returned'), returned, {note: t('tort.returnedNote')})] : []),
    ],
    facts: [
      fact(t('finding.one'), finding.title, {href: findingPath(finding.id)}),
      fact(t('audit.agency'), finding.agencyName),
      fact(t('tort.field.auditorId'), extras.auditorName),
    ],
    limitations: status.limitations.map(({limit, from, endsOn}) =>
      fact(
        t(`setting.known.audit.tort.${limit}.label`),
        `${formatDay(endsOn, lang, 'long')} (${daysText(endsOn, today, t)})`,
        {note: t('tort.limitationFrom', {limit: limitValue(limit, limits, t), day: from})},
      ),
    ),
    limits: tortTimeLimitNames.map((name) =>
      fact(t(`setting.known.audit.tort.${name}.label`), limitValue(name, limits, t)),
    ),
    ...toHistoryViewModel(extras.history),
  }
}

function buildNextStepNotice({next, due}: TortStatus, limits: TortTimeLimits, {today, t}: PageViewerContext) {
  if (next === null) return null
  const payload = {stage: next, what: t('tort.nextIs', {what: t(`tort.next.${next}`)}), dueOn: due?.on ?? null}
  if (!due) return {...payload, tone: 'info', when: null, why: null}
  const kind = due.by?.endsWith('Years') ? 'byLimitation' : 'bySetting'
  return {
    ...payload,
    tone: due.on < today ? 'attention' : 'info',
    when: t('tort.dueWords', {day: due.on, left: daysText(due.on, today, t)}),
    why: due.by === null ? t('tort.byLetter') : t(`tort.${kind}`, {limit: limitValue(due.by, limits, t)}),
  }
}

/** Lists a case's stages for the progress indicator (the partial `way`), omitting stages that the case skipped. */
function buildStageProgress(taken: readonly TortStepTable[], next: TortStage | null, {lang, t}: PageViewerContext) {
  const all = Object.keys(tortStages) as TortStage[]
  const stepOf = (stage: TortStage) =>
    taken.findLast(({kind}) => (tortStages[stage] as readonly TortStepKind[]).includes(kind))
  const reached = next === null ? all.length : all.indexOf(next)
  return all
    .filter((stage, at) => at >= reached || stepOf(stage))
    .map((stage, at) => {
      const done = all.indexOf(stage) < reached ? stepOf(stage) : undefined
      const other = done?.kind === 'exempt' || done?.kind === 'no-liability'
      return {
        place: at + 1,
        label: t(`tort.stage.${other ? done.kind : stage}`),
        done: done !== undefined,
        current: stage === next,
        on: done ? formatDay(done.onDay, lang, 'short') : null,
      }
    })
}
