import {authorities, type Outcome, outcomes, type Rule, type Severity, severities} from '#core/rules'
import type {Catalogue} from '#core/rules/engine'
import {idPattern, idsOf} from '#lib'
import type {Place, ResultListQuery} from './result-list.store.ts'

export const pageSize = 50

/** Results are counted up to this number; beyond it the page says 'more than'. */
export const mostCounted = 1000

/** The filters of the list. Authority and severity belong to the rules, and stand for all rules that have them. */
export type Filter = Omit<ResultListQuery, 'rules'> & {
  rule?: string
  authority?: string
  severity?: Severity
  excepted?: 'yes'
}

export const missedAnswers = ['yes', 'no'] as const

export const progressAnswers = ['open', 'late'] as const

export type Query = Record<string, string | string[] | undefined>

const single = (value: string | string[] | undefined): string =>
  ((Array.isArray(value) ? value[0] : value) ?? '').trim().slice(0, 255)

/** Parses the list's filter from the query string, and ignores invalid values. */
export function readFilter(query: Query, {rules, subjects}: Catalogue): Filter {
  const outcome = outcomes.find((name) => name === single(query.outcome))
  const missed = missedAnswers.find((name) => name === single(query.missed))
  const progress = progressAnswers.find((name) => name === single(query.progress))
  const rule = single(query.rule)
  const authority = authorities.find((name) => name === single(query.authority))
  const severity = severities.find((name) => name === single(query.severity))
  const unit = single(query.unit)
  const subject = single(query.subject)
  const text = single(query.q)
  return {
    ...(outcome ? {outcome} : {}),
    ...(missed ? {missed} : {}),
    ...(progress ? {progress} : {}),
    ...(rules.has(rule) ? {rule} : {}),
    ...(authority ? {authority} : {}),
    ...(severity ? {severity} : {}),
    ...(idPattern.test(unit) ? {unit} : {}),
    ...(subjects.has(subject) ? {subject} : {}),
    ...(single(query.excepted) === 'yes' ? {excepted: 'yes'} : {}),
    ...(text ? {text} : {}),
  }
}

/** The authority of a rule, which is the first part of its id. */
export const authorityOf = ({id}: Pick<Rule, 'id'>): string => id.split('/')[0] ?? ''

/** Turns the filter into a query: authority and severity are known from the catalogue, not from the rows. */
export function resultQueryOf({rule, authority, severity, ...params}: Filter, {rules}: Catalogue): ResultListQuery {
  if (rule === undefined && authority === undefined && severity === undefined) return params
  const among = [...rules.values()]
    .filter(({id}) => rule === undefined || id === rule)
    .filter((each) => authority === undefined || authorityOf(each) === authority)
    .filter((each) => severity === undefined || each.severity === severity)
  return {...params, rules: idsOf(among)}
}

const namesInPath: Record<keyof Filter, string> = {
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
}

/** Converts a filter to query parameters, optionally leaving one out. */
export const fieldsOf = (filter: Filter, without?: keyof Filter): [string, string][] =>
  (Object.keys(namesInPath) as (keyof Filter)[]).flatMap((key): [string, string][] => {
    const value = filter[key]
    return value === undefined || key === without ? [] : [[namesInPath[key], value]]
  })

/** Returns the query parameters that filter the result list to one displayed outcome. */
export function filterOf(name: Outcome | 'missed'): [string, string][] {
  if (name !== 'breached' && name !== 'missed') return [['outcome', name]]
  return [
    ['outcome', 'breached'],
    ['missed', name === 'missed' ? 'yes' : 'no'],
  ]
}

/** Encodes a paging cursor for use in a URL. */
export const cursorOf = ({urgency, since, id}: Place): string =>
  Buffer.from(`${urgency} ${since} ${id}`).toString('base64url')

export function readPlace(query: Query): Place | null {
  const text = Buffer.from(single(query.after), 'base64url').toString('latin1')
  const [, urgency, since, id] = /^(-?\d) (\d{4}-\d\d-\d\d) ([0-9A-Z]{26})$/.exec(text) ?? []
  return urgency && since && id ? {urgency: Number(urgency), since, id} : null
}
