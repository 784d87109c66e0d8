import {type Alert, isDuplicateKeyError, type Tx} from '#core'
import type {RuleSubject} from '#core/rules'
import {conflict, invalidField, newId} from '#lib'
import {validateSettingPeriod} from '#services/settings'
import {field, type Input} from '#web'
import {optionalWholeNumber, wholeNumber} from '#web/fields'
import {findRootUnitId, insertOfficeParameter, listParameterHistory} from './office-parameter.store.ts'
import {
  getRuleSettingOnDate,
  isSettingLockedOnDate,
  type RuleSetting,
  resolveParameterPeriods,
} from './office-parameter.ts'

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
 * Whether a rule parameter is a yes/no switch (1 or 0) instead of a quantity. The name of such a parameter ends in
 * `Counts`.
 */
export const isYesNoRuleParameter = (name: string): boolean => name.endsWith('Counts')

export const yesNoParameterValueField = field.custom({kind: 'number'}, optionalWholeNumber(0, 1))

/**
 * Asks for confirmation if a value is over twice or under half the default, because a mistyped value cannot be undone
 * for the days on which it applied.
 */
export function listUnusualValueWarnings(name: string, value: number, shipped: number) {
  const isFar = shipped !== 0 && !isYesNoRuleParameter(name) && (value > shipped * 2 || value < shipped / 2)
  return isFar ? [{key: 'compliance.parameterPage.far', values: {value, shipped}}] : []
}

/**
 * Sets an office-defined value from a date (today by default), or restores the shipped value. Earlier dates keep the
 * earlier value.
 * @throws Refusal forbidden; invalid; conflict when the value was changed meanwhile
 */
export async function setOfficeParameter(
  tx: Tx,
  ruleSubject: RuleSubject,
  setting: RuleSetting,
  change: ParameterChange,
) {
  const {rule, name} = setting
  tx.require('set', 'OfficeParameter', {keeper: ruleSubject.keeper ?? null, unitId: await findRootUnitId(tx.db)})
  const own = change.shipped ? null : change.value
  if (!change.shipped && own === null) throw invalidField('value', 'form.required')
  const from = change.from ?? tx.today
  const wrong = validateSettingPeriod(from, change.to, tx.today)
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
  const values = {
    rule: rule.title.th,
    name: {key: `compliance.parameter.${name}`},
    old,
    now: own ?? setting.shipped,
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
}

const changedMeanwhile = (theirs: unknown) => conflict('refusal.changed', {theirs})
