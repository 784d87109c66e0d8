import {type Outcome, type Rule, ruleAuthorities, ruleOutcomes, ruleSeverities, type Severity} from '#core/rules'
import type {Catalogue} from '#core/rules/engine'
import {pluckIds} from '#lib'
import {choiceFilter, idFilter, readFilters} from '#web/fields'
import {currentRuleCatalogue, type RuleCatalogueDeps} from './catalogue.ts'
import {noUnitFilterValue} from './result.ts'
import type {ResultCursor, ResultListQuery} from './result-list.store.ts'
import {listRepeatingRuleIds} from './rule-subject.ts'

export const resultsPageSize = 50

/** Results are counted up to this number; beyond it the page says 'more than'. */
export const maxCountedResults = 1000

/**
 * The filters of the list of compliance results. `authority` and `severity` are properties of rules, so they select the
 * results of all rules with that issuing authority or severity.
 */
export type ResultFilter = Omit<ResultListQuery, 'rules' | 'oncePerRecord'> & {
  rule?: string
  authority?: string
  severity?: Severity
  excepted?: 'yes'
  rounds?: 'once'
}

/** Whether the results that match a filter are counted only up to `maxCountedResults`. */
export const isCountLimited = ({text, excepted, progress}: ResultFilter): boolean =>
  Boolean(text || excepted || progress === 'late')

export const practiceDepartureFilterValues = ['yes', 'no'] as const

export const followUpProgressFilterValues = ['open', 'undated', 'late'] as const

export type ResultQueryParams = Record<string, string | string[] | undefined>

const firstQueryValue = (value: string | string[] | undefined): string =>
  ((Array.isArray(value) ? value[0] : value) ?? '').trim().slice(0, 255)

/** Parses the list's filter from the query string, and ignores invalid values. */
export function parseResultFilter(query: ResultQueryParams, {rules, subjects}: Catalogue): ResultFilter {
  const text = firstQueryValue(query.q)
  return {
    ...readFilters(query, {
      outcome: choiceFilter(ruleOutcomes),
      missed: choiceFilter(practiceDepartureFilterValues),
      progress: choiceFilter(followUpProgressFilterValues),
      rule: (id) => (rules.has(id) ? id : undefined),
      authority: choiceFilter(ruleAuthorities),
      severity: choiceFilter(ruleSeverities),
      unit: (id) => (id === noUnitFilterValue ? id : idFilter(id)),
      subject: (name) => (subjects.has(name) ? name : undefined),
      excepted: choiceFilter(['yes']),
      rounds: choiceFilter(['once']),
    }),
    ...(text ? {text} : {}),
  }
}

/**
 * Returns the authority that a rule comes from, which is the first part of the rule's ID. For example,
 * 'civil-service/probation-evaluated' gives 'civil-service'.
 */
export const getRuleIssuingAuthority = ({id}: Pick<Rule, 'id'>): string => id.split('/')[0] ?? ''

/**
 * Converts the list's filter to a database query. Result rows do not store their rule's authority or severity, so those
 * filters are turned into a list of matching rule IDs.
 */
export function toResultListQuery(
  {rule, authority, severity, rounds, ...others}: ResultFilter,
  deps: RuleCatalogueDeps,
): ResultListQuery {
  const params = {...others, ...(rounds && {oncePerRecord: listRepeatingRuleIds(deps.modules)})}
  if (rule === undefined && authority === undefined && severity === undefined) return params
  const among = [...currentRuleCatalogue(deps).rules.values()]
    .filter(({id}) => rule === undefined || id === rule)
    .filter((each) => authority === undefined || getRuleIssuingAuthority(each) === authority)
    .filter((each) => severity === undefined || each.severity === severity)
  return {...params, rules: pluckIds(among)}
}

const queryParamNames: Record<keyof ResultFilter, string> = {
  text: 'q',
  outcome: 'outcome',
  missed: 'missed',
  progress: 'progress',
  rule: 'rule',
  authority: 'authority',
  severity: 'severity',
  unit: 'unit',
  subject: 'subject',
  excepted: 'excepted',
  rounds: 'rounds',
}

/** Converts a filter to query parameters, optionally leaving one out. */
export const toFilterParams = (filter: ResultFilter, without?: keyof ResultFilter): [string, string][] =>
  (Object.keys(queryParamNames) as (keyof ResultFilter)[]).flatMap((key): [string, string][] => {
    const value = filter[key]
    return value === undefined || key === without ? [] : [[queryParamNames[key], value]]
  })

/** Returns the query parameters that filter the result list to one displayed outcome. */
export function outcomeFilterParams(name: Outcome | 'missed'): [string, string][] {
  if (name !== 'breached' && name !== 'missed') return [['outcome', name]]
  return [
    ['outcome', 'breached'],
    ['missed', name === 'missed' ? 'yes' : 'no'],
  ]
}

/** Encodes a paging cursor for use in a URL. */
export const encodeResultCursor = ({urgency, since, id}: ResultCursor): string =>
  Buffer.from(`${urgency} ${since} ${id}`).toString('base64url')

export function parseResultCursor(query: ResultQueryParams): ResultCursor | null {
  const text = Buffer.from(firstQueryValue(query.after), 'base64url').toString('latin1')
  const [, urgency, since, id] = /^(-?\d) (\d{4}-\d\d-\d\d) ([0-9A-Z]{26})$/.exec(text) ?? []
  return urgency && since && id ? {urgency: Number(urgency), since, id} : null
}
