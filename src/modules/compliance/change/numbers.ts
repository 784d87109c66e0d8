// Changes to a rule's numeric parameters. A value from a legal text needs a second person's approval, and an
// office-defined value is set directly by the responsible role.
import {can, type Deps, type Tx} from '#core'
import {isUnsure, type Rule} from '#core/rules'
import {conflict, type Message, type Problem} from '#lib'
import {wrongDays} from '#services/settings'
import {arabicDigits, type Day} from '#thai'
import type {Ctx, Input} from '#web'
import {problemAt} from '#web/fields'
import {farQuestions, setParameter} from '../office-parameter.actions.ts'
import {parameterRows} from '../office-parameter.store.ts'
import {isFixedOn, numbersInForce, ownOn, settingOf} from '../office-parameter.ts'
import {ruleSubjectsOf} from '../rule-subject.ts'
import {type confirmFields, type numbersFields, numbersOf} from './change.fields.ts'
import {wordingOf} from './keeping.ts'

type Typed = Input<typeof numbersFields>
type RuleNumbers = Awaited<ReturnType<typeof ruleNumbers>>

export async function ruleNumbers({state}: Ctx, deps: Deps, {rule, unitId}: {rule: Rule; unitId: string}) {
  const ruleSubject = ruleSubjectsOf(deps.modules).find(({subject}) => subject.name === rule.subject.name)!
  const keeps = can(state.caller.ability, 'set', 'OfficeParameter', {keeper: ruleSubject.keeper ?? null, unitId})
  const maySet = keeps && rule.versions.some(({settings}) => settings.length > 0)
  return {rule, ruleSubject, maySet, rows: await parameterRows(deps.db, rule.id), today: deps.clock.today()}
}

export const numbersOn = ({rule, rows}: RuleNumbers, day: Day): Record<string, number> =>
  Object.fromEntries(
    Object.entries(numbersOf(rule)).map(([name, shipped]) => [
      name,
      ownOn(numbersInForce(rows), {rule, name, shipped}, day)?.value ?? shipped,
    ]),
  )

/**
 * Returns the parameters that the user changed. The form is prefilled with office-defined values, and one that is left
 * untouched beside an edited one must not be recorded as law.
 */
export function changedNumbers(record: RuleNumbers, {numbers = [], source, fromDay = record.today}: Partial<Typed>) {
  const shown = numbersOn(record, record.today)
  const old = source === 'office' ? numbersOn(record, fromDay) : numbersOf(record.rule)
  const touched = numbers.filter(({key, value}) => value !== shown[key])
  return (touched.length > 0 ? touched : numbers).filter(({key, value}) => value !== old[key])
}

export function numberProblems(input: Partial<Typed>, record: RuleNumbers): Problem[] {
  const {source, scans = [], fromDay = record.today, to = null} = input
  const changed = changedNumbers(record, input)
  const same = changed.length === 0 ? problemAt('', 'ruleChange.problem.same') : []
  if (source !== 'office')
    return [
      same,
      to ? problemAt('to', 'ruleChange.problem.onlyOwn') : [],
      scans.length === 0 ? problemAt('scans', 'paperRecord.problem.scan') : [],
    ].flat()
  const wrong = wrongDays(fromDay, to, record.today)
  const fixed = changed.filter(({key}) => {
    const setting = settingOf(record.rule, key, fromDay)
    return !record.maySet || !setting || isFixedOn(setting, fromDay)
  })
  return [
    same,
    fixed.map(({key}) => problemAt(`number-${key}`, 'ruleChange.problem.noSetting')),
    wrong ? problemAt(wrong.field === 'to' ? 'to' : 'fromDay', wrong.key) : [],
    scans.length > 0 ? problemAt('scans', 'ruleChange.problem.onlyText') : [],
  ].flat()
}

export function numberQuestions(record: RuleNumbers, input: Typed): Message[] {
  const mentioned = arabicDigits(JSON.stringify(wordingOf(input)))
    .replaceAll(',', '')
    .match(/\d+(\.\d+)?/g)
    ?.map(Number)
  return changedNumbers(record, input).flatMap(({key, value}): Message[] => {
    const old = numbersOf(record.rule)[key] ?? 0
    if (input.source === 'office') return farQuestions(key, value, old)
    return mentioned?.includes(old) ? [{key: 'ruleChange.stillSays', values: {value: old}}] : []
  })
}

/**
 * Stores the changed parameters as office-defined values. `seen` is how often the rule's parameters had been set when
 * the form was opened, and detects concurrent edits.
 * @throws Refusal conflict
 */
export async function setOwnNumbers(tx: Tx, record: RuleNumbers, input: Typed, seen: number): Promise<void> {
  const {rule, ruleSubject, rows} = record
  const {fromDay: from, to, reason} = input
  if (seen !== rows.length) throw conflict('refusal.changed', {theirs: {...rows.at(-1), version: rows.length}})
  for (const {key, value} of changedNumbers(record, input)) {
    const setting = settingOf(rule, key, from)!
    const version = rows.findLast(({name}) => name === key)?.version ?? 0
    await setParameter(tx, ruleSubject, setting, {value, shipped: value === setting.shipped, from, to, reason, version})
  }
}

/**
 * Returns a citation's `numbers` (the values confirmed in the legal text), given the user's answer for each parameter.
 * An unanswered parameter counts as confirmed only if it already was.
 */
export function confirmedNumbers(rule: Rule, answers: Input<typeof confirmFields>['sources']) {
  const numbers = {...rule.citation.numbers}
  const wasRead = !isUnsure(rule.citation.certainty)
  for (const {key, source} of answers) {
    if (source === null && wasRead) continue
    const value = numbersOf(rule)[key] ?? 0
    const earlier = wasRead
      ? (numbers[key] ?? rule.versions.flatMap((each) => numbersOf({versions: [each]})[key] ?? []))
      : []
    numbers[key] = earlier.filter((each) => each !== value).concat(source === 'text' ? value : [])
  }
  return numbers
}
