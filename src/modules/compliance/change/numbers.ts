// Changes to a rule's numeric parameters. A value from a legal text needs a second person's approval, and an
// office-defined value is set directly by the responsible role.

import {can, type Deps, type Tx} from '#core'
import {isLegalBasisUnconfirmed, type Rule} from '#core/rules'
import {conflict, type Message, type Problem} from '#lib'
import {arabicDigits, type Day} from '#thai'
import type {Ctx, Input} from '#web'
import {buildFieldError} from '#web/fields'
import {listUnusualValueWarnings, setOfficeParameter, validateParameterPeriod} from '../office-parameter.actions.ts'
import {listParameterHistory} from '../office-parameter.store.ts'
import {
  findOfficeParameterOnDate,
  findRuleSetting,
  isSettingLockedOnDate,
  resolveParameterPeriods,
} from '../office-parameter.ts'
import {listParameterOrderProblems} from '../parameter-order.invariants.ts'
import {listRuleSubjects} from '../rule-subject.ts'
import {type changeParametersFields, type confirmRuleFields, latestNumericParameters} from './change.fields.ts'
import {toBilingualRuleWording} from './rule-ownership.ts'

type ParametersInput = Input<typeof changeParametersFields>
type RuleParameterContext = Awaited<ReturnType<typeof loadRuleParameters>>

export async function loadRuleParameters({state}: Ctx, deps: Deps, {rule, unitId}: {rule: Rule; unitId: string}) {
  const ruleSubject = listRuleSubjects(deps.modules).find(({subject}) => subject.name === rule.subject.name)!
  const canSet = can(state.caller.ability, 'set', 'OfficeParameter', {keeper: ruleSubject.keeper ?? null, unitId})
  const maySet = canSet && rule.versions.some(({settings}) => settings.length > 0)
  return {rule, ruleSubject, maySet, rows: await listParameterHistory(deps.db, rule.id), today: deps.clock.today()}
}

export const parameterValuesOnDate = ({rule, rows}: RuleParameterContext, day: Day): Record<string, number> =>
  Object.fromEntries(
    Object.entries(latestNumericParameters(rule)).map(([name, shipped]) => [
      name,
      findOfficeParameterOnDate(resolveParameterPeriods(rows), {rule, name, shipped}, day)?.value ?? shipped,
    ]),
  )

/**
 * Returns the rule parameters that the user edited in the form. Untouched parameters are left out, because their
 * prefilled values may be the office's own choices. Otherwise, editing one value to match a law would record that law
 * as the source of all the values.
 */
export function listChangedParameters(
  record: RuleParameterContext,
  {numbers = [], source, fromDay = record.today}: Partial<ParametersInput>,
) {
  const shown = parameterValuesOnDate(record, record.today)
  const old = source === 'office' ? parameterValuesOnDate(record, fromDay) : latestNumericParameters(record.rule)
  const touched = numbers.filter(({key, value}) => value !== shown[key])
  return (touched.length > 0 ? touched : numbers).filter(({key, value}) => value !== old[key])
}

export function validateParameterChange(input: Partial<ParametersInput>, record: RuleParameterContext): Problem[] {
  const {source, scans = [], fromDay = record.today, to = null} = input
  const changed = listChangedParameters(record, input)
  const same = changed.length === 0 ? buildFieldError('', 'ruleChange.problem.same') : []
  if (source !== 'office')
    return [
      same,
      to ? buildFieldError('to', 'ruleChange.problem.onlyOwn') : [],
      scans.length === 0 ? buildFieldError('scans', 'paperRecord.problem.scan') : [],
    ].flat()
  const wrong = validateParameterPeriod(record, fromDay, to)
  const fixed = changed.filter(({key}) => {
    const setting = findRuleSetting(record.rule, key, fromDay)
    return !record.maySet || !setting || isSettingLockedOnDate(setting, fromDay)
  })
  return [
    same,
    fixed.map(({key}) => buildFieldError(`number-${key}`, 'ruleChange.problem.noSetting')),
    wrong ? buildFieldError(wrong.field === 'to' ? 'to' : 'fromDay', wrong.key) : [],
    scans.length > 0 ? buildFieldError('scans', 'ruleChange.problem.onlyText') : [],
  ].flat()
}

/** Lists the parameters that the typed values would put out of order. */
export async function validateParameterOrder(
  deps: Deps,
  input: Partial<ParametersInput>,
  record: RuleParameterContext,
) {
  const {source, fromDay, to: toDay = null} = input
  if (!fromDay) return []
  const {id: ruleId, title, remedy} = record.rule
  const changed = listChangedParameters(record, input)
  const values = changed.map(({key: name, value}) => ({ruleId, name, value: String(value), fromDay, toDay}))
  if (source === 'office') return listParameterOrderProblems(deps, ruleId, {values})
  const numbers = Object.fromEntries(changed.map(({key, value}) => [key, value]))
  const content = JSON.stringify({kind: 'numbers', numbers, title, remedy})
  return listParameterOrderProblems(deps, ruleId, {
    changes: [{id: 'draft', state: 'draft', ruleId, kind: 'numbers', fromDay, content, shippedFingerprint: null}],
  })
}

export function listParameterChangeWarnings(record: RuleParameterContext, input: ParametersInput): Message[] {
  const mentioned = arabicDigits(JSON.stringify(toBilingualRuleWording(input)))
    .replaceAll(',', '')
    .match(/\d+(\.\d+)?/g)
    ?.map(Number)
  return listChangedParameters(record, input).flatMap(({key, value}): Message[] => {
    const old = latestNumericParameters(record.rule)[key] ?? 0
    if (input.source === 'office') return listUnusualValueWarnings(key, value, old)
    return mentioned?.includes(old) ? [{key: 'ruleChange.stillSays', values: {value: old}}] : []
  })
}

/**
 * Saves the office's own values for the rule parameters that the user changed. `seen` is the number of saved parameter
 * changes when the form was opened; a different number now means a concurrent edit.
 * @throws Refusal conflict
 */
export async function setOfficeDefinedValues(
  tx: Tx,
  deps: Deps,
  record: RuleParameterContext,
  input: ParametersInput,
  seen: number,
): Promise<void> {
  const {rule, ruleSubject, rows} = record
  const {fromDay: from, to, reason} = input
  if (seen !== rows.length) throw conflict('refusal.changed', {theirs: {...rows.at(-1), version: rows.length}})
  for (const {key, value} of listChangedParameters(record, input)) {
    const setting = findRuleSetting(rule, key, from)!
    const version = rows.findLast(({name}) => name === key)?.version ?? 0
    await setOfficeParameter(tx, deps, ruleSubject, setting, {
      value,
      shipped: value === setting.shipped,
      from,
      to,
      reason,
      version,
    })
  }
}

/**
 * Returns the updated list of a rule's parameter values that are confirmed by its legal text. `answers` says, for each
 * parameter, whether the user found the value in that text. A parameter without an answer stays confirmed only if it
 * was confirmed before.
 */
export function mergeConfirmedParameterValues(rule: Rule, answers: Input<typeof confirmRuleFields>['sources']) {
  const numbers = {...rule.citation.numbers}
  const wasRead = !isLegalBasisUnconfirmed(rule.citation.certainty)
  for (const {key, source} of answers) {
    if (source === null && wasRead) continue
    const value = latestNumericParameters(rule)[key] ?? 0
    const earlier = wasRead
      ? (numbers[key] ?? rule.versions.flatMap((each) => latestNumericParameters({versions: [each]})[key] ?? []))
      : []
    numbers[key] = earlier.filter((each) => each !== value).concat(source === 'text' ? value : [])
  }
  return numbers
}
