// What a statement's figures leave out, so that they never fall without a word.

import {canSome, type Deps} from '#core'
import {modulesOff, readSettings, settingField, settingKeys} from '#services/settings'
import {fiscalYearStart} from '#thai'
import {rulesOf} from '../catalogue.ts'
import {approvedChanges} from '../change/change.store.ts'
import {reachesBack, summaryOf} from '../change/change.ts'
import {keyText} from '../follow-up/follow-up.ts'
import {isSecretResult} from '../follow-up/record.store.ts'
import type {Reading} from '../reading.ts'
import {removalsWithin} from '../removal/removal.store.ts'
import {unitNames} from '../result-list.store.ts'
import {authorityOf} from '../result-list.ts'
import {mayKnowRule, visibleResults} from '../visible-results.store.ts'
import type {Year} from '../year.ts'

/** Of a result that they may not know of, as of a deleted record, overseers and auditors get all but its name. */
export async function removedIn(deps: Deps, {ability, catalogue, lang, t}: Reading, {year, asOf}: Year) {
  const {db} = deps
  const all = await removalsWithin(db, visibleResults(db, deps, ability), fiscalYearStart(year), asOf)
  // a breach that was removed, came back and was removed again is still one
  const latest = [...new Map(all.map((row) => [keyText(row), row])).values()]
  const rows = latest.filter(({isKnown}) => Number(isKnown) || canSome(ability, 'read', 'Alert'))
  const units = await unitNames(db, [...new Set(rows.flatMap(({unitId}) => unitId ?? []))])
  // a rule of the office's own leaves the catalogue when it is revoked
  const titles = new Map((await approvedChanges(db)).map((change) => [change.ruleId, summaryOf(change, lang).title]))
  const joined = (...parts: unknown[]) => [...new Set(parts)].filter(Boolean).join(' · ')
  return Array.fromAsync(rows, async (row) => {
    const {ruleId, removedOn, againSince: day, changedByName: name} = row
    const isAgain = day !== null && (day <= asOf || removedOn > asOf)
    const isSecret = await isSecretResult(deps, row)
    const label = Number(row.isKnown) && !isSecret ? row.label : t('statement.unnamed')
    const reason = t(`statement.cause.${row.cause}`)
    const title = catalogue.rules.get(ruleId)?.title[lang] ?? titles.get(ruleId) ?? ruleId
    return {
      rule: joined(title, row.missed && t('statement.column.missed')),
      record: joined(label, !isSecret && units.get(row.unitId ?? '')),
      removedOn,
      countsAgain: Number(isAgain),
      cause: joined(name ? t('statement.causeBy', {reason, name}) : reason, isAgain && t('statement.again', {day})),
    }
  })
}

/** From which days records count, which modules are not checked, and which rules were changed for the past. */
export async function limitsOf({db, clock}: Deps, {lang, t}: Reading, {year, asOf, source}: Year): Promise<string[]> {
  // a year that is checked afterwards is judged by later settings and rules
  const until = source === 'checked' ? clock.today() : asOf
  const setting = await readSettings(db, settingKeys, until)
  const begun = settingKeys.filter((key) => key.startsWith('records.') && setting(key))
  const off = (await modulesOff(db, until)).map((name) => t(`setting.module.${name}`))
  return [
    ...begun.map((key) => t('statement.recordsBegin', {name: t(settingField(key).label), day: String(setting(key))})),
    ...(begun.length > 0 ? [t('statement.beforeRecords')] : []),
    ...(off.length > 0 ? [t('statement.modulesOff', {names: off.join(', ')})] : []),
    ...(await approvedChanges(db)).flatMap((change) => {
      const day = change.approvedOn ?? ''
      if (!reachesBack(change, day) || day < fiscalYearStart(year) || day > until) return []
      const values = {kind: t(`ruleChange.kind.${change.kind}`), rule: summaryOf(change, lang).title}
      return t('statement.ruleChanged', {...values, from: change.fromDay, day})
    }),
  ]
}

/** The rules of which the author may see no result, by authority. It goes by his rights, and tells of no record. */
export function unseenRules(deps: Deps, {ability, catalogue, judged, t}: Reading): string {
  const rules = new Set([...judged.values()].flatMap((each) => (each.secret ? [] : rulesOf(catalogue, each))))
  const unseen = [...rules].filter(({id}) => !mayKnowRule(deps.db, deps, ability, id))
  const names = [...Map.groupBy(unseen, authorityOf)].map(
    ([authority, own]) => `${t(`compliance.authority.${authority}`)} ${own.length}`,
  )
  return t(unseen.length > 0 ? 'statement.unseen' : 'statement.ownScope', {
    count: unseen.length,
    names: names.join(', '),
  })
}
