// The columns of the list of results.
import type {Reader} from '#core'
import {findDeadlineQuotedInMessage, type Rule, ruleAuthorities, ruleOutcomes, ruleSeverities} from '#core/rules'
import {toDisplayedOutcome} from '#core/rules/engine'
import {agencyColumn, unitDirectory} from '#modules/personnel'
import {ageInDays, hiddenValue, type ListColumn, notApplicable, translatedCodes} from '#services/lists'
import {type Day, daysBetween} from '#thai'
import type {FollowUpStatusLookup} from './follow-up/follow-up.store.ts'
import {isPastBreach, resultNeedsAction} from './result.ts'
import type {DatedResult, ResultRow, ResultSummary} from './result-list.store.ts'
import {getRuleIssuingAuthority} from './result-list.ts'
import {
  canSeeRuleValues,
  describeResult,
  describeResultDoubt,
  type ResultViewContext,
  rebuildEvaluationFromResult,
  resultHeading,
} from './result-view.ts'

/** A row is read whole only for columns beyond `summaryColumns` and `datedColumns`, and its follow-up for `followUpColumns`. */
export type ListedResult = (ResultSummary | DatedResult | ResultRow) & Partial<ReturnType<FollowUpStatusLookup>>

export const isWholeResult = (row: ListedResult): row is ListedResult & ResultRow => 'grounds' in row

export const summaryColumns = [
  'unit',
  'outcome',
  'rule',
  'severity',
  'since',
  'doubt',
  'heading',
  'agency',
  'authority',
  'subject',
]

export const datedColumns = ['dueOn', 'nextOn', 'daysOpen']

export const followUpColumns = ['assignee', 'exceptedUntil']

type Column = ListColumn<ListedResult>
type Value = ReturnType<Column['value']>

const outcomeTones = {
  breached: 'danger',
  missed: 'attention',
  undecided: 'info',
  due: 'attention',
  met: 'good',
  'not-applicable': 'neutral',
}

/** Builds the columns that describe a row's rule. The lists of results and of forecast breaches share them. */
export function buildRuleColumns<Row extends {ruleId: string}>({catalogue, lang, t}: ResultViewContext) {
  return {
    rule: {
      name: 'rule',
      label: t('compliance.rule.one'),
      value: (row) => row.ruleId,
      valueLabel: (id) => catalogue.rules.get(id)?.title[lang] ?? id,
      width: 'wide',
    },
    severity: {
      name: 'severity',
      label: t('compliance.severity'),
      value: (row) => catalogue.rules.get(row.ruleId)?.severity ?? null,
      ...translatedCodes(ruleSeverities, 'rules.severity', t),
    },
    authority: {
      name: 'authority',
      label: t('compliance.source'),
      value: (row) => getRuleIssuingAuthority({id: row.ruleId}),
      ...translatedCodes(ruleAuthorities, 'compliance.authority', t),
    },
  } satisfies Record<string, ListColumn<Row>>
}

export async function buildResultColumns(db: Reader, reading: ResultViewContext, today: Day): Promise<Column[]> {
  const {catalogue, lang, t} = reading
  const directory = await unitDirectory(db)
  const {rule, severity, authority} = buildRuleColumns<ListedResult>(reading)
  // Several subjects can be the same kind of record to a reader, such as a plan and the year that must have one.
  const firstSubjectOf = new Map<string | undefined, string>()
  for (const [name, {label}] of catalogue.subjects) firstSubjectOf.getOrInsert(label.th, name)
  const fromRule = (value: (rule: Rule, row: ListedResult) => Value) => (row: ListedResult) => {
    const found = catalogue.rules.get(row.ruleId)
    return found ? value(found, row) : null
  }
  /** Dates and explanations reveal the values that the rule tests. */
  const ifValuesAreSeen = (value: (rule: Rule, row: DatedResult | ResultRow) => Value) =>
    fromRule((found, row) => {
      if (!('subjectId' in row)) return null
      return canSeeRuleValues(reading, found, row) ? value(found, row) : hiddenValue
    })
  const doubtOf = fromRule((found, row) => describeResultDoubt(found, row, t))
  const progressOf = ifValuesAreSeen((_, row) =>
    isWholeResult(row) && isPastBreach(row)
      ? t(row.late === 1 ? 'compliance.progress.late' : 'compliance.result.isPast')
      : notApplicable,
  )
  const asRemark = (value: Value) => typeof value === 'string' && value
  const daysOpenOf = ifValuesAreSeen((_, row) =>
    resultNeedsAction(row)
      ? daysBetween(row.dueOn && row.dueOn < row.since ? row.dueOn : row.since, today)
      : notApplicable,
  )

  // The order is that of the workbook.
  return [
    {
      name: 'record',
      label: t('compliance.result.of'),
      value: (row) => (isWholeResult(row) ? row.label : null),
      sortOnly: true,
      width: 'wide',
    },

    {
      name: 'unit',
      label: t('compliance.unit'),
      value: (row) => row.unitId,
      valueLabel: (id) => directory.get(id)?.label ?? id,
      text: (row) => directory.get(row.unitId ?? '')?.name ?? '',
      under: 'record',
    },
    {
      name: 'outcome',
      label: t('compliance.outcome'),
      value: ({outcome, missed}) => toDisplayedOutcome(outcome, missed),
      ...translatedCodes([...ruleOutcomes, 'missed'], 'outcome', t),
      tone: ({outcome, missed}) => outcomeTones[toDisplayedOutcome(outcome, missed)],
      remarks: (row) => [
        row.exceptedUntil && t('resultFollowUp.exceptedUntil', {day: row.exceptedUntil}),
        asRemark(progressOf(row)),
        row.assignee && t('resultFollowUp.assignedTo', {name: row.assignee}),
      ],
    },
    rule,
    severity,
    {
      name: 'found',
      label: t('compliance.result.list.explanation'),
      value: ifValuesAreSeen((found, row) => (isWholeResult(row) ? describeResult(found, row, reading) : null)),
      sortOnly: true,
      under: 'heading',
    },
    {
      name: 'dueOn',
      label: t('compliance.result.dueOn'),
      kind: 'day',
      // Only a breach can quote another deadline than the stored one, and reading its grounds is slow.
      value: ifValuesAreSeen((found, row) =>
        row.outcome === 'breached' && isWholeResult(row)
          ? findDeadlineQuotedInMessage(found, rebuildEvaluationFromResult(row))
          : row.dueOn,
      ),
      unrecordedLabel: t('compliance.result.list.undated'),
    },
    {name: 'since', label: t('compliance.result.since'), kind: 'day', value: (row) => row.since},
    {name: 'doubt', label: t('compliance.workbook.doubt'), value: doubtOf, sortOnly: true},
    {
      name: 'assignee',
      label: t('resultFollowUp.field.assigneeName'),
      value: (row) => row.assignee ?? notApplicable,
    },
    {
      name: 'exceptedUntil',
      label: t('resultFollowUp.field.untilOn'),
      kind: 'day',
      value: (row) => row.exceptedUntil ?? notApplicable,
      sortOnly: true,
    },
    {name: 'done', label: t('compliance.progress.label'), value: progressOf, sortOnly: true},
    {
      name: 'heading',
      label: t('compliance.result.found'),
      value: fromRule((found, {outcome}) => resultHeading(found, outcome, reading)),
      remarks: (row) => [asRemark(doubtOf(row))],
      sortOnly: true,
      width: 'widest',
      isSelfExplanatory: true,
    },
    agencyColumn(directory, (row: ListedResult) => row.unitId, t),
    authority,
    {
      name: 'subject',
      label: t('compliance.subject'),
      value: (row) => firstSubjectOf.get(catalogue.subjects.get(row.subject)?.label.th) ?? row.subject,
      valueLabel: (name) => catalogue.subjects.get(name)?.label[lang] ?? name,
    },
    {
      name: 'nextOn',
      label: t('compliance.result.nextOn'),
      kind: 'day',
      value: ifValuesAreSeen((_, row) => row.nextOn ?? notApplicable),
      sortOnly: true,
    },
    {
      name: 'daysOpen',
      label: t('compliance.result.list.daysOpen'),
      ...ageInDays,
      value: (row) => (row.outcome === 'breached' ? daysOpenOf(row) : notApplicable),
    },
  ]
}
