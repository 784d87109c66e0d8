// The columns by which the list of results can be sorted and counted.
import type {Reader} from '#core'
import {findDeadlineQuotedInMessage, ruleOutcomes, ruleSeverities} from '#core/rules'
import {type ColumnValue, type FormerListSource, hiddenValue} from '#services/lists'
import {listResults, type ResultListQuery, type ResultRow} from './result-list.store.ts'
import {canSeeRuleValues, type ResultViewContext, rebuildEvaluationFromResult, toOutcomeView} from './result-view.ts'

const outcomeNames: readonly string[] = [...ruleOutcomes, 'missed']

/**
 * Defines the sortable columns and the rows of the result list. `visible` is the SQL condition for the results that the
 * user may see.
 */
export function buildResultListSource(
  db: Reader,
  reading: ResultViewContext,
  visible: Parameters<typeof listResults>[1],
  query: ResultListQuery,
): FormerListSource<ResultRow> {
  const {catalogue, lang, t} = reading
  function deadlineOf(row: ResultRow): ColumnValue {
    const rule = catalogue.rules.get(row.ruleId)
    return rule && canSeeRuleValues(reading, rule, row)
      ? findDeadlineQuotedInMessage(rule, rebuildEvaluationFromResult(row))
      : hiddenValue
  }
  return {
    columns: [
      {name: 'record', label: t('compliance.result.of'), value: (row) => row.label, sortOnly: true},
      {name: 'unit', label: t('compliance.workbook.unit'), value: (row) => row.unitName},
      {
        name: 'outcome',
        label: t('compliance.outcome'),
        value: (row) => toOutcomeView(row).outcomeName,
        valueLabel: (name) => (outcomeNames.includes(name) ? t(`outcome.${name}`) : name),
        order: outcomeNames,
      },
      {
        name: 'rule',
        label: t('compliance.rule.one'),
        value: (row) => row.ruleId,
        valueLabel: (id) => catalogue.rules.get(id)?.title[lang] ?? id,
      },
      {
        name: 'severity',
        label: t('compliance.severity'),
        value: (row) => catalogue.rules.get(row.ruleId)?.severity ?? null,
        valueLabel: (name) => (ruleSeverities.some((each) => each === name) ? t(`rules.severity.${name}`) : name),
        order: ruleSeverities,
      },
      {name: 'dueOn', label: t('compliance.result.dueOn'), kind: 'day', value: deadlineOf},
      {name: 'since', label: t('compliance.result.since'), kind: 'day', value: (row) => row.since},
    ],
    readAll: () => listResults(db, visible, query, {from: null, limit: Number.MAX_SAFE_INTEGER}),
  }
}
