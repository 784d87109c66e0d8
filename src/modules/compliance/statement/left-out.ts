// Describes what a statement's figures leave out, so that the number of breaches never drops without an explanation.
import type {Ability, Deps, Reader, SqlCondition} from '#core'
import {listDisabledModules, readSettings, settingFieldLabels, settingKeys} from '#services/settings'
import {fiscalYearStart} from '#thai'
import {currentRuleCatalogue, listRulesOfSubject} from '../catalogue.ts'
import {listApprovedRuleChanges} from '../change/change.store.ts'
import {isRetroactiveChange, parseChangeSummary} from '../change/change.ts'
import {removedDraftWarningCondition} from '../drafts.store.ts'
import {formatResultKey} from '../follow-up/follow-up.ts'
import {listRemovalsInPeriod} from '../removal/removal.store.ts'
import {getRuleIssuingAuthority} from '../result-list.ts'
import {listRuleSubjects} from '../rule-subject.ts'
import {canSeeRuleResults} from '../visible-results.store.ts'
import type {ComplianceYear} from '../year.ts'
import {buildThaiAndEnglishText, type StatementRemovedBreach} from './statement.ts'

/**
 * Loads the breaches that ceased to be reported during a year, for example because a record or rule was changed. In
 * each entry, `row` identifies the record and the user who changed it, and `removal` is a description without names.
 */
export async function loadRemovedBreaches(deps: Deps, db: Reader, {year, asOf}: ComplianceYear, among: SqlCondition) {
  const rows = await listRemovalsInPeriod(
    db,
    among,
    removedDraftWarningCondition(db, deps),
    fiscalYearStart(year),
    asOf,
  )
  const all = rows.filter(({isKnown}) => Number(isKnown))
  // A rule that the office wrote and later revoked is no longer in the rule catalogue. Load the approved rule changes,
  // which still hold its title.
  const changes = new Map((await listApprovedRuleChanges(db)).map((change) => [change.ruleId, change]))
  // A breach that was removed, came back and was removed again is still one breach.
  return [...new Map(all.map((row) => [formatResultKey(row), row])).values()].map((row) => {
    const {ruleId, cause, removedOn, againSince} = row
    const change = changes.get(ruleId)
    const removal: StatementRemovedBreach = {
      title:
        currentRuleCatalogue(deps).rules.get(ruleId)?.title ??
        buildThaiAndEnglishText((_, lang) => (change ? parseChangeSummary(change, lang).title : ruleId)),
      isPractice: row.missed === 1,
      cause,
      removedOn,
      againSince: againSince !== null && (againSince <= asOf || removedOn > asOf) ? againSince : null,
    }
    return {row, removal}
  })
}

/**
 * Builds the notes on what a compliance statement covers: how results are counted, the dates from which records were
 * kept, the disabled modules, and the rules that were changed retroactively.
 */
export async function describeStatementScope({clock}: Deps, db: Reader, {year, asOf, source}: ComplianceYear) {
  const setting = await readSettings(db, settingKeys, clock.today())
  const begun = settingKeys.filter((key) => key.startsWith('records.') && setting(key))
  const off = await listDisabledModules(db, source === 'checked' ? clock.today() : asOf)
  const changes = (await listApprovedRuleChanges(db)).filter((change) => {
    const day = change.approvedOn ?? ''
    return isRetroactiveChange(change, day) && day >= fiscalYearStart(year) && change.fromDay <= asOf
  })
  return buildThaiAndEnglishText((t, lang) => [
    t('statement.counted'),
    t('statement.roundsOnce'),
    t('statement.meaning'),
    t('statement.noDrafts'),
    t('statement.onlyBreaches'),
    ...begun.map((key) =>
      t('statement.recordsBegin', {name: t(settingFieldLabels(key).label), day: String(setting(key))}),
    ),
    ...(begun.length > 0 ? [t('statement.beforeRecords')] : []),
    ...(off.length > 0
      ? [t('statement.modulesOff', {names: off.map((name) => t(`setting.module.${name}`)).join(', ')})]
      : []),
    ...changes.map((change) =>
      t('statement.ruleChanged', {
        kind: t(`ruleChange.kind.${change.kind}`),
        rule: parseChangeSummary(change, lang).title,
        from: change.fromDay,
        day: change.approvedOn ?? '',
      }),
    ),
  ])
}

/**
 * Builds a note that counts the rules whose results the user may not see, grouped by the authority that issued each
 * rule. The counts depend only on permissions, so they reveal nothing about the records.
 */
export function summariseRulesHiddenFromUser(deps: Deps, ability: Ability) {
  const catalogue = currentRuleCatalogue(deps)
  const rules = new Set(
    listRuleSubjects(deps.modules).flatMap((each) => (each.secret ? [] : listRulesOfSubject(catalogue, each))),
  )
  const unseen = [...rules].filter(({id}) => !canSeeRuleResults(deps.db, deps, ability, id))
  return buildThaiAndEnglishText((t) => {
    const names = [...Map.groupBy(unseen, getRuleIssuingAuthority)].map(
      ([authority, own]) => `${t(`compliance.authority.${authority}`)} ${own.length}`,
    )
    return unseen.length > 0
      ? t('statement.unseen', {count: unseen.length, names: names.join(', ')})
      : t('statement.ownScope')
  })
}
