import {type Alert, isDuplicate, type Tx} from '#core'
import type {RuleSubject} from '#core/rules'
import {conflict, invalidField, newId} from '#lib'
import {wrongDays} from '#services/settings'
import type {ParameterChange} from './office-parameter.fields.ts'
import {addParameter, parameterRows, provinceUnit} from './office-parameter.store.ts'
import {isFixedOn, numberOn, numbersInForce, type Setting} from './office-parameter.ts'

/**
 * Sets a number of the office's own from a day on (today by default), or restores the shipped one. What was judged by
 * the earlier number keeps it. @throws Refusal forbidden; invalid; conflict when it was changed meanwhile
 */
export async function setParameter(tx: Tx, ruleSubject: RuleSubject, setting: Setting, change: ParameterChange) {
  const {rule, name} = setting
  tx.require('set', 'OfficeParameter', {keeper: ruleSubject.keeper ?? null, unitId: await provinceUnit(tx.db)})
  const own = change.shipped ? null : change.value
  if (!change.shipped && own === null) throw invalidField('value', 'form.required')
  const from = change.from ?? tx.today
  const wrong = wrongDays(from, change.to, tx.today)
  if (wrong) throw invalidField(wrong.field, wrong.key)
  if (own !== null && isFixedOn(setting, from)) throw conflict('compliance.parameterPage.fixed')
  const rows = (await parameterRows(tx.db, rule.id)).filter((row) => row.name === name)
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
    await addParameter(tx.db, row)
  } catch (error) {
    throw isDuplicate(error) ? changedMeanwhile(latest) : error
  }
  const old = numberOn(numbersInForce(rows), setting, from)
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
    // in either direction, because a higher number loosens one rule and tightens another
    alert: {key: 'compliance.alert.parameter', values},
  })
}

const changedMeanwhile = (theirs: unknown) => conflict('refusal.changed', {theirs})
