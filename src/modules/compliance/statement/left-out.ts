// Describes what a statement's figures leave out, so that the number of breaches never drops without an explanation.
import type {Ability, Deps, Reader, SqlCondition} from '#core'
import {modulesOff, readSettings, settingField, settingKeys} from '#services/settings'
import {fiscalYearStart} from '#thai'
import {catalogueOf, rulesOf} from '../catalogue.ts'
import {approvedChanges} from '../change/change.store.ts'
import {reachesBack, summaryOf} from '../change/change.ts'
import {draftRemovals} from '../drafts.store.ts'
import {keyText} from '../follow-up/follow-up.ts'
import {removalsWithin} from '../removal/removal.store.ts'
import {authorityOf} from '../result-list.ts'
import {ruleSubjectsOf} from '../rule-subject.ts'
import {mayKnowRule} from '../visible-results.store.ts'
import type {Year} from '../year.ts'
import {inBothLanguages, type Removal} from './statement.ts'

/**
 * Loads the breaches that stopped counting in a year. `row` names the record and its editor, and `removal` is
 * anonymous.
 */
export async function readRemovals(deps: Deps, db: Reader, {year, asOf}: Year, among: SqlCondition) {
  const rows = await removalsWithin(db, among, draftRemovals(db, deps), fiscalYearStart(year), asOf)
  const all = rows.filter(({isKnown}) => Number(isKnown))
  // An office's own rule leaves the catalogue when it is revoked, so its title is then taken from its change.
  const changes = new Map((await approvedChanges(db)).map((change) => [change.ruleId, change]))
  // A breach that was removed, came back and was removed again is still one breach.
  return [...new Map(all.map((row) => [keyText(row), row])).values()].map((row) => {
    const {ruleId, cause, removedOn, againSince} = row
    const change = changes.get(ruleId)
    const removal: Removal = {
      title:
        catalogueOf(deps).rules.get(ruleId)?.title ??
        inBothLanguages((_, lang) => (change ? summaryOf(change, lang).title : ruleId)),
      isPractice: row.missed === 1,
      cause,
      removedOn,
      againSince: againSince !== null && (againSince <= asOf || removedOn > asOf) ? againSince : null,
    }
    return {row, removal}
  })
}

/** Says how results are counted, from which days, which modules are off, and which rules were changed for the past. */
export async function describeLimits({clock}: Deps, db: Reader, {year, asOf, source}: Year) {
  const setting = await readSettings(db, settingKeys, clock.today())
  const begun = settingKeys.filter((key) => key.startsWith('records.') && setting(key))
  const off = await modulesOff(db, source === 'checked' ? clock.today() : asOf)
  const changes = (await approvedChanges(db)).filter((change) => {
    const day = change.approvedOn ?? ''
    return reachesBack(change, day) && day >= fiscalYearStart(year) && change.fromDay <= asOf
  })
  return inBothLanguages((t, lang) => [
    t('statement.counted'),
    t('statement.meaning'),
    t('statement.noDrafts'),
    t('statement.onlyBreaches'),
    ...begun.map((key) => t('statement.recordsBegin', {name: t(settingField(key).label), day: String(setting(key))})),
    ...(begun.length > 0 ? [t('statement.beforeRecords')] : []),
    ...(off.length > 0
      ? [t('statement.modulesOff', {names: off.map((name) => t(`setting.module.${name}`)).join(', ')})]
      : []),
    ...changes.map((change) =>
      t('statement.ruleChanged', {
        kind: t(`ruleChange.kind.${change.kind}`),
        rule: summaryOf(change, lang).title,
        from: change.fromDay,
        day: change.approvedOn ?? '',
      }),
    ),
  ])
}

/**
 * Describes, by authority, how many rules have results that the user cannot see. The count depends only on permissions,
 * so it reveals nothing about the records.
 */
export function describeUnseenRules(deps: Deps, ability: Ability) {
  const catalogue = catalogueOf(deps)
  const rules = new Set(ruleSubjectsOf(deps.modules).flatMap((each) => (each.secret ? [] : rulesOf(catalogue, each))))
  const unseen = [...rules].filter(({id}) => !mayKnowRule(deps.db, deps, ability, id))
  return inBothLanguages((t) => {
    const names = [...Map.groupBy(unseen, authorityOf)].map(
      ([authority, own]) => `${t(`compliance.authority.${authority}`)} ${own.length}`,
    )
    return unseen.length > 0
      ? t('statement.unseen', {count: unseen.length, names: names.join(', ')})
      : t('statement.ownScope')
  })
}
