import {type Alert, type Deps, isDuplicateKeyError, type Tx} from '#core'
import type {RuleSubject} from '#core/rules'
import {conflict, invalidField, newId} from '#lib'
import {lockProvince} from '#modules/personnel'
import {validateSettingPeriod} from '#services/settings'
import type {Day} from '#thai'
import {field, type Input} from '#web'
import {optionalWholeNumber, wholeNumber} from '#web/fields'
import {findRootUnitId, insertOfficeParameter, listParameterHistory} from './office-parameter.store.ts'
import {
  getRuleSettingOnDate,
  isSettingLockedOnDate,
  type RuleSetting,
  resolveParameterPeriods,
} from './office-parameter.ts'
import {isApproverParameter} from './text.ts'

const maxParameterValue = 100_000
const texts = (name: string) => ({
  label: `compliance.parameterPage.${name}`,
  help: `compliance.parameterPage.${name}Help`,
})

/**
 * The form that sets an office-defined value, or restores the default if `shipped` is ticked. `version` is that of the
 * latest row that the user saw.
 */
export const officeParameterFields = {
  value: field.custom(
    {kind: 'number', help: 'compliance.parameterPage.valueHelp'},
    optionalWholeNumber(1, maxParameterValue),
  ),
  shipped: field.checkbox({label: 'compliance.parameterPage.useShipped', optional: true}),
  from: field.date({...texts('from'), optional: true}),
  to: field.date({...texts('to'), optional: true}),
  reason: field.textarea(1000, {...texts('reason'), rows: 3}),
  version: field.hidden(wholeNumber(0, Number.MAX_SAFE_INTEGER)),
}

type ParameterChange = Input<typeof officeParameterFields>

/**
 * Returns the range of a rule parameter that is a coded choice, or null if it is a quantity. A name that ends in
 * `Counts` is a yes/no switch, and one that ends in `Approver` is one of four levels of authority.
 */
export function findCodedParameterRange(name: string): {min: number; max: number} | null {
  if (name.endsWith('Counts')) return {min: 0, max: 1}
  return isApproverParameter(name) ? {min: 1, max: 4} : null
}

/** Returns the drop-down list of offices for a parameter that names an approver, or else undefined. */
export const findApproverWidget = (name: string) =>
  isApproverParameter(name)
    ? field.select(['1', '2', '3', '4'], 'compliance.approver', {blank: null}).widget
    : undefined

/**
 * Asks for confirmation if a value is over twice or under half the default, because a mistyped value cannot be undone
 * for the days on which it applied.
 */
export function listUnusualValueWarnings(name: string, value: number, shipped: number) {
  const isFar = shipped !== 0 && !findCodedParameterRange(name) && (value > shipped * 2 || value < shipped / 2)
  return isFar ? [{key: 'compliance.parameterPage.far', values: {value, shipped}}] : []
}

export const findRuleDelegation = ({delegation}: RuleSubject, ruleId: string) =>
  delegation?.rules.includes(ruleId) ? delegation : undefined

/**
 * Validates the period of an office-defined value. A target cannot start in the past, because it would excuse what was
 * already missed. A delegation starts on the date of its order, whenever it is entered.
 */
export const validateParameterPeriod = (
  {ruleSubject, rule, today}: {ruleSubject: RuleSubject; rule: {id: string}; today: Day},
  from: Day,
  to: Day | null,
) => validateSettingPeriod(from, to, findRuleDelegation(ruleSubject, rule.id) ? from : today)

/**
 * Sets an office-defined value from a date (today by default), or restores the shipped value. Earlier dates keep the
 * earlier value.
 * @throws Refusal forbidden; invalid; conflict when the value was changed meanwhile
 */
export async function setOfficeParameter(
  tx: Tx,
  deps: Deps,
  ruleSubject: RuleSubject,
  setting: RuleSetting,
  change: ParameterChange,
) {
  const {rule, name} = setting
  const unitId = await findRootUnitId(tx.db)
  tx.require('set', 'OfficeParameter', {keeper: ruleSubject.keeper ?? null, unitId})
  // A rule has no row to lock. Rule changes take this lock too, so the order of its parameters is checked in turn.
  if (unitId) await lockProvince(tx.db, unitId)
  const own = change.shipped ? null : change.value
  if (!change.shipped && own === null) throw invalidField('value', 'form.required')
  const from = change.from ?? tx.today
  const wrong = validateParameterPeriod({ruleSubject, rule, today: tx.today}, from, change.to)
  if (wrong) throw invalidField(wrong.field, wrong.key)
  if (own !== null && isSettingLockedOnDate(setting, from)) throw conflict('compliance.parameterPage.fixed')
  const rows = (await listParameterHistory(tx.db, rule.id)).filter((row) => row.name === name)
  const latest = rows.at(-1)
  if ((latest?.version ?? 0) !== change.version) throw changedMeanwhile(latest)
  const row = {
    id: newId(),
    ruleId: rule.id,
    name,
    value: own === null ? null : String(own),
    fromDay: from,
    toDay: change.to,
    setBy: tx.actor.accountId,
    setByName: tx.actor.name,
    setAt: tx.now,
    reason: change.reason,
    version: change.version + 1,
  }
  try {
    await insertOfficeParameter(tx.db, row)
  } catch (error) {
    throw isDuplicateKeyError(error) ? changedMeanwhile(latest) : error
  }
  const old = getRuleSettingOnDate(resolveParameterPeriods(rows), setting, from)
  const days: Alert = change.to
    ? {key: 'compliance.alert.fromTo', values: {from, to: change.to}}
    : {key: 'compliance.alert.from', values: {from}}
  const shown = (value: number) => (isApproverParameter(name) ? {key: `compliance.approver.${value}`} : value)
  const values = {
    rule: rule.title.th,
    name: {key: `compliance.parameter.${name}`},
    old: shown(old),
    now: shown(own ?? setting.shipped),
    days,
  }
  tx.record({
    type: 'compliance.parameter.set',
    subject: 'OfficeParameter',
    subjectId: row.id,
    before: {value: old},
    after: {rule: rule.id, name, value: own ?? setting.shipped, own: own !== null, from, to: change.to},
    reason: change.reason,
    // Every change raises an alert, up or down, because a higher value loosens some rules and tightens others.
    alert: {key: 'compliance.alert.parameter', values},
  })
  await findRuleDelegation(ruleSubject, rule.id)?.apply(tx, deps, {name, from})
}

const changedMeanwhile = (theirs: unknown) => conflict('refusal.changed', {theirs})
