import {type Action, can, type Translate} from '#core'
import type {ShownFile} from '#services/files'
import {type History, historyModel} from '#services/history'
import {formatBaht, formatDay} from '#thai'
import {fact, type PageReader, pageHead} from '#web'
import type {FindingRow} from '../finding/finding.store.ts'
import {findingPath} from '../finding/finding.ts'
import type {StepKind, TortCaseTable, TortStepTable} from './tables.ts'
import {
  counting,
  type Limit,
  type Limits,
  limitNames,
  possibleSteps,
  type Stage,
  type Standing,
  stages,
  standingOf,
  tortPath,
  tortsPath,
} from './tort.ts'
import {daysText, groundlessText, moneyFacts, tortBadge} from './tort-standing.page.ts'

/** `steps` includes those that were withdrawn. `of` is what abilities are asked about, also before the first step. */
export type TortRead = {
  finding: FindingRow
  row: TortCaseTable | undefined
  of: Pick<TortCaseTable, 'unitId' | 'auditorId'>
  steps: TortStepTable[]
  /** What impairs the auditor in charge today. */
  bar: string | null
}

type Beside = {
  limits: Limits
  auditorName: string | null
  files: ReadonlyMap<string, ShownFile[]>
  history: History
}

export const tortCrumb = (t: Translate) => ({label: t('tort.many'), href: tortsPath})

const limitValue = (name: Limit, limits: Limits, t: Translate) =>
  t(`setting.known.audit.tort.${name}.unit`, {count: limits[name]})

/** One case. Without 'confide' it holds nothing of who may be liable. */
export function tortPage(read: TortRead, beside: Beside, reader: PageReader) {
  const {finding, row, of, steps} = read
  const {ability, lang, today, t} = reader
  const {limits} = beside
  const may = (action: Action<'TortCase'>) => can(ability, action, 'TortCase', of)
  const path = tortPath(finding.id)
  const taken = counting(steps)
  const standing = standingOf(finding, taken, limits)
  const expected: readonly StepKind[] = standing.next === null ? [] : stages[standing.next]
  const possible = may('edit') ? possibleSteps(finding, taken) : []
  const link = (kind: StepKind, label: string) => ({label: t(label), href: `${path}/steps/new/${kind}`})
  const confided = may('confide')
  const groundless = groundlessText(finding, t)
  const returned = finding.returned ? t('audit.baht', {amount: formatBaht(finding.returned)}) : null
  return {
    ...pageHead(finding.title, tortCrumb(t)),
    lead: t('tort.lead', {agency: finding.agencyName}),
    badge: tortBadge({...standing, caseId: row?.id ?? null}, today, t),
    groundless: groundless && {
      tone: 'attention',
      title: groundless,
      text: standing.next && t('tort.groundless.todo'),
      items: null,
    },
    impaired:
      read.bar && standing.next && can(ability, 'confide', 'TortCase', of)
        ? {tone: 'attention', title: t('tort.impaired', {what: read.bar}), text: t('tort.impairedTodo'), items: null}
        : null,
    path: pathOf(taken, standing.next, reader),
    next: nextOf(standing, limits, reader),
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
      files: (confided && beside.files.get(step.id)) || [],
      correct: may('edit') && step.withdrawnReason === null ? `${path}/steps/${step.id}` : null,
    })),
    amount: standing.amount,
    recovered: standing.recovered,
    outstanding: standing.outstanding,
    money: [
      ...moneyFacts(standing, finding, t),
      ...(returned ? [fact(t('tort.returned'), returned, {note: t('tort.returnedNote')})] : []),
    ],
    facts: [
      fact(t('finding.one'), finding.title, {href: findingPath(finding.id)}),
      fact(t('audit.agency'), finding.agencyName),
      fact(t('tort.field.auditorId'), beside.auditorName),
    ],
    limitations: standing.limitations.map(({limit, from, endsOn}) =>
      fact(
        t(`setting.known.audit.tort.${limit}.label`),
        `${formatDay(endsOn, lang, 'long')} (${daysText(endsOn, today, t)})`,
        {note: t('tort.limitationFrom', {limit: limitValue(limit, limits, t), day: from})},
      ),
    ),
    limits: limitNames.map((name) => fact(t(`setting.known.audit.tort.${name}.label`), limitValue(name, limits, t))),
    ...historyModel(beside.history),
  }
}

function nextOf({next, due}: Standing, limits: Limits, {today, t}: PageReader) {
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

/** The stages for the partial `way`, without those that this case went past. */
function pathOf(taken: readonly TortStepTable[], next: Stage | null, {lang, t}: PageReader) {
  const all = Object.keys(stages) as Stage[]
  const stepOf = (stage: Stage) => taken.findLast(({kind}) => (stages[stage] as readonly StepKind[]).includes(kind))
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
