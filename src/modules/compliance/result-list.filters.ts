// The options of the filters of the list of results.
import {ruleOutcomes, ruleSeverities} from '#core/rules'
import {unitDirectory} from '#modules/personnel'
import type {ListFilter, ListRequest} from '#services/lists'
import {sortInThaiOrder} from '#thai'
import {buildTranslatedOptions} from '#web'
import {noUnitFilterValue} from './result.ts'
import {countVisibleResults} from './result-counts.store.ts'
import {
  followUpProgressFilterValues,
  getRuleIssuingAuthority,
  practiceDepartureFilterValues,
  type ResultFilter,
} from './result-list.ts'
import type {ResultViewContext} from './result-view.ts'

/** Labels the results that have no unit, or whose unit is not in the register. */
export const describeUnnamedUnit = (unitId: string, t: ResultViewContext['t']): string =>
  t(unitId === noUnitFilterValue ? 'statement.noUnit' : 'compliance.result.list.unknownUnit')

/**
 * Lists the options of the filters whose labels are not simply the messages of their values. The outcome `breached`
 * covers both breaches of law and departures from good practice. Its label names both, unless `missed` selects one.
 */
export function listResultFilterOptions({catalogue, lang, t, judged}: ResultViewContext, {missed}: ResultFilter = {}) {
  // A yearly duty's deadline borrows the label of another subject, so the title of its rule tells the two apart.
  const subjects = [...judged.values()].map(({subject: {name, label}, borrows, duty}) => {
    const title = duty && borrows && catalogue.rules.get(duty.rule)?.title[lang]
    return {value: name, label: title ? `${label[lang]} · ${title}` : label[lang]}
  })
  const breached = missed
    ? t(missed === 'yes' ? 'outcome.missed' : 'outcome.breached')
    : t('compliance.result.list.breachedOrMissed')
  return {
    outcome: ruleOutcomes.map((value) => ({value, label: value === 'breached' ? breached : t(`outcome.${value}`)})),
    excepted: [{value: 'yes', label: t('resultFollowUp.excepted')}],
    rule: [...catalogue.rules.values()].map(({id, title}) => ({value: id, label: title[lang]})),
    rounds: [{value: 'once', label: t('compliance.result.list.roundsOnce')}],
    subject: subjects,
  }
}

/** The form offers the units in which the reader has results. A chip needs only the chosen one. */
async function listUnitOptions({deps, ability, query, t}: ListRequest, {unit}: ResultFilter) {
  const counts = query.panel === 'filters' ? await countVisibleResults(deps.db, deps, ability) : []
  const ids = [...new Set([...counts.map(({unitId}) => unitId ?? noUnitFilterValue), ...(unit ? [unit] : [])])]
  const directory = await unitDirectory(deps.db)
  const options = ids.map((id) => ({value: id, label: directory.get(id)?.label ?? describeUnnamedUnit(id, t)}))
  return sortInThaiOrder(options, ({label}) => label)
}

export async function loadResultFilters(
  request: ListRequest,
  reading: ResultViewContext,
  filter: ResultFilter,
): Promise<ListFilter[]> {
  const {catalogue, t} = reading
  const {outcome, excepted, rounds, rule, subject} = listResultFilterOptions(reading, filter)
  const authorities = [...new Set([...catalogue.rules.values()].map(getRuleIssuingAuthority))]
  const translated = (values: readonly string[], prefix: string) => buildTranslatedOptions(values, prefix, t)
  return [
    {name: 'outcome', label: 'compliance.outcome', options: outcome},
    {
      name: 'missed',
      label: 'compliance.missed.label',
      options: translated(practiceDepartureFilterValues, 'compliance.missed'),
    },
    {
      name: 'progress',
      label: 'compliance.progress.label',
      options: translated(followUpProgressFilterValues, 'compliance.progress'),
    },
    {name: 'excepted', label: 'resultFollowUp.exception', options: excepted},
    {name: 'rule', label: 'compliance.rule.one', options: rule},
    {name: 'authority', label: 'compliance.source', options: translated(authorities, 'compliance.authority')},
    {name: 'severity', label: 'compliance.severity', options: translated(ruleSeverities, 'rules.severity')},
    {name: 'subject', label: 'compliance.subject', options: subject},
    {name: 'unit', label: 'compliance.unit', options: await listUnitOptions(request, filter)},
    {
      name: 'rounds',
      label: 'compliance.result.list.rounds',
      options: rounds,
    },
  ]
}
