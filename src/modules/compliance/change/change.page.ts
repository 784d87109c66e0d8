import {can, type Deps, type Translate} from '#core'
import {toDisplayedOutcome} from '#core/rules/engine'
import {readJson} from '#lib'
import {decisionPath, findVisibleDecision, listRecordDecisions} from '#services/approvals'
import {listFileViews} from '#services/files'
import {loadTimeline} from '#services/history'
import {loadJobProgress} from '#services/jobs'
import {buildPager, type Ctx, pageHead, readPageOffset, translatorFor, withQuery} from '#web'
import {complianceCrumbs, compliancePaths} from '../addresses.ts'
import {currentRuleCatalogue, withRulesForImpactPreview} from '../catalogue.ts'
import {loadOfficeParameters} from '../office-parameter.store.ts'
import {resultsPageSize} from '../result-list.ts'
import {buildResultViewContext, canSeeRuleValues, resultRecordHref} from '../result-view.ts'
import {isPracticeOnlyBreachCase} from '../rule.page.ts'
import {formatRuleCaseFacts, labelRuleCase, parameterLabel} from '../text.ts'
import {buildVisibleResultsCondition} from '../visible-results.store.ts'
import {countRuleChangeImpactByOutcome, listChangesOfRule, listRuleChangeImpactRows} from './change.store.ts'
import {isRuleChangeOpen, parseChangeSummary, parseRuleEdit, withoutRevokedChanges} from './change.ts'
import {formatRuleProblem} from './rule-files.ts'
import type {RuleChangeTable} from './tables.ts'

export const ruleChangesCrumbs = (t: Translate) => complianceCrumbs(t('ruleChange.many'), t, compliancePaths.changes)

export const ruleChangeTones = {
  draft: 'attention',
  proposed: 'info',
  approved: 'good',
  withdrawn: 'neutral',
  revoked: 'neutral',
  broken: 'attention',
}

export function getRuleChangeStatus(deps: Deps, {id, state, kind}: RuleChangeTable) {
  const isRevoked =
    state === 'approved' &&
    kind !== 'revoke' &&
    !withoutRevokedChanges(deps.officeLaw.changes).some((each) => each.id === id)
  return currentRuleCatalogue(deps).broken.has(id) ? 'broken' : isRevoked ? 'revoked' : state
}

export function ruleChangeBadge(deps: Deps, change: RuleChangeTable, t: Translate) {
  const name = getRuleChangeStatus(deps, change)
  return {tone: ruleChangeTones[name], label: t(`ruleChange.state.${name}`)}
}

/** Loads one page of a change's impact, limited to the records whose results the user may see. */
async function loadImpactPage(ctx: Ctx, deps: Deps, {id, ruleId, impactOn}: RuleChangeTable) {
  const reading = buildResultViewContext(deps, ctx.state.caller.ability, ctx.state.lang)
  const rule = reading.catalogue.rules.get(ruleId)
  if (!rule || impactOn === null) return null
  const visible = buildVisibleResultsCondition(deps.db, deps, reading.ability)
  const from = readPageOffset(ctx)
  const rows = await listRuleChangeImpactRows(deps.db, visible, id, from, resultsPageSize + 1)
  return {
    on: impactOn,
    counts: (await countRuleChangeImpactByOutcome(deps.db, visible, id)).map((row) => ({
      ...row,
      count: Number(row.count),
    })),
    items: rows
      .slice(0, resultsPageSize)
      .map(({label, outcomeBefore, outcomeAfter, dueBefore, dueAfter, ...record}) => ({
        ...{label, outcomeBefore, outcomeAfter, href: resultRecordHref(reading, record)},
        ...(canSeeRuleValues(reading, rule, record) ? {dueBefore, dueAfter} : {dueBefore: null, dueAfter: null}),
      })),
    pager: buildPager(
      from > 0 ? compliancePaths.change(id) : null,
      rows.length > resultsPageSize ? withQuery(compliancePaths.change(id), {from: from + resultsPageSize}) : null,
    ),
  }
}

async function buildChangeWarnings(deps: Deps, change: RuleChangeTable, t: Translate) {
  const broken = currentRuleCatalogue(deps).broken.get(change.id)
  if (broken)
    return {
      title: t('ruleChange.brokenWhy'),
      items: broken.map((each) => ({text: formatRuleProblem(each, t), href: null})),
    }
  const edit = parseRuleEdit(change)
  if (edit.kind !== 'numbers' && edit.kind !== 'confirm') return null
  const isFixed = (name: string) => [edit.numbers?.[name] ?? []].flat().length > 0
  const own = (await loadOfficeParameters(deps.db, change.ruleId)).filter(
    ({name, to}) => isFixed(name) && (to ?? change.fromDay) >= change.fromDay,
  )
  const items = own.map(({name, value}) => ({
    text: `${parameterLabel(name, t)} ${value}`,
    href: compliancePaths.parameter(change.ruleId, name),
  }))
  return items.length > 0 ? {title: t('ruleChange.ownNumbers'), items} : null
}

export async function ruleChangePage(ctx: Ctx, deps: Deps, change: RuleChangeTable) {
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const {id, ruleId, state, kind} = change
  const path = compliancePaths.change(id)
  const {title, lines} = parseChangeSummary(change, lang)
  const trial = withRulesForImpactPreview(deps, change)
  const before = currentRuleCatalogue(deps).rules.get(ruleId)
  const after = currentRuleCatalogue(trial).rules.get(ruleId)
  const canEdit = can(caller.ability, 'edit', 'RuleChange', change)
  const job =
    state === 'draft' && change.impactOn === null ? await loadJobProgress(deps.db, change.impactJobId ?? '') : null
  const isUnderWay = job !== null && job.state !== 'failed'
  const [request] = await listRecordDecisions(deps.db, 'RuleChange', id)
  const isLatest =
    state === 'approved' && withoutRevokedChanges(await listChangesOfRule(deps.db, ruleId)).at(-1)?.id === id
  const link = (name: string, href: string, icon: string) => ({label: t(`ruleChange.${name}`), href, icon})
  const warnings = await buildChangeWarnings(deps, change, t)
  const isNewCase = ({name, expect}: {name: string; expect: string}) =>
    !before?.cases.some((each) => each.name === name && each.expect === expect)
  return {
    ...pageHead(title, ...ruleChangesCrumbs(t)),
    ...{id, ruleId, state, kind, path, lines, reason: change.reason},
    lead: t(`ruleChange.kind.${kind}`),
    badge: ruleChangeBadge(deps, change, t),
    warning: warnings && {tone: 'attention', text: null, ...warnings},
    again: canEdit && state === 'withdrawn' ? withQuery(readJson(change.typed).path, {copy: id}) : null,
    menu: [
      before ? link('toRule', compliancePaths.rule(ruleId), 'scale') : [],
      request && (await findVisibleDecision(deps.db, caller.ability, request.id))
        ? link('toRequest', decisionPath(request.id), 'clipboard')
        : [],
      canEdit && isRuleChangeOpen(change) ? link('form.withdraw.title', `${path}/withdrawal`, 'pencil') : [],
      canEdit && isLatest ? link('form.revoke.title', `${path}/revocation`, 'trash') : [],
    ].flat(),
    progress: isUnderWay
      ? {id: 'impact-progress', label: t('ruleChange.working'), percent: job.percent, note: null}
      : null,
    impact: state === 'withdrawn' ? null : await loadImpactPage(ctx, trial, change),
    mayAct: canEdit && state === 'draft' && !isUnderWay,
    cases:
      after && isRuleChangeOpen(change)
        ? after.cases.filter(isNewCase).map((each) => ({
            name: each.name,
            label: labelRuleCase(each.name, after.cases.indexOf(each), {lang, t}),
            facts: formatRuleCaseFacts(after, each, lang),
            outcome: toDisplayedOutcome(each.expect, isPracticeOnlyBreachCase(after, each)),
          }))
        : [],
    files: await listFileViews(deps, 'RuleChange', id, t),
    history: (await loadTimeline(deps, caller, 'RuleChange', id, lang)).events,
  }
}
