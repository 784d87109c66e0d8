import {can, type Deps, type Translate} from '#core'
import {outcomeName} from '#core/rules/engine'
import {readJson} from '#lib'
import {decisionPath, decisionsOf, knownDecision} from '#services/approvals'
import {filesFor} from '#services/files'
import {timelineFor} from '#services/history'
import {jobProgress} from '#services/jobs'
import {type Ctx, pageHead, pagerOf, rowsBefore, translatorFor, withQuery} from '#web'
import {crumbsTo, paths} from '../addresses.ts'
import {catalogueOf, lawWithRuleOf} from '../catalogue.ts'
import {officeParameters} from '../office-parameter.store.ts'
import {readingOf, recordHref, seesValues} from '../reading.ts'
import {pageSize} from '../result-list.ts'
import {isMissedCase} from '../rule.page.ts'
import {caseFacts, parameterLabel} from '../text.ts'
import {visibleResults} from '../visible-results.store.ts'
import {changesOfRule, impactCounts, impactRows} from './change.store.ts'
import {editOf, isOpen, summaryOf, unrevoked} from './change.ts'
import {problemText} from './rule-files.ts'
import type {RuleChangeTable} from './tables.ts'

export const changesCrumbs = (t: Translate) => crumbsTo(t('ruleChange.many'), t, paths.changes)

const tones = {
  draft: 'attention',
  proposed: 'info',
  approved: 'good',
  withdrawn: 'neutral',
  revoked: 'neutral',
  broken: 'attention',
}

export function changeBadge(deps: Deps, {id, state, kind}: RuleChangeTable, t: Translate) {
  const isRevoked =
    state === 'approved' && kind !== 'revoke' && !unrevoked(deps.officeLaw.changes).some((each) => each.id === id)
  const name = catalogueOf(deps).broken.has(id) ? 'broken' : isRevoked ? 'revoked' : state
  return {tone: tones[name], label: t(`ruleChange.state.${name}`)}
}

/** Loads one page of a change's impact, limited to the records whose results the user may see. */
async function impactOf(ctx: Ctx, deps: Deps, {id, ruleId, impactOn}: RuleChangeTable) {
  const reading = readingOf(deps, ctx.state.caller.ability, ctx.state.lang)
  const rule = reading.catalogue.rules.get(ruleId)
  if (!rule || impactOn === null) return null
  const visible = visibleResults(deps.db, deps, reading.ability)
  const from = rowsBefore(ctx)
  const rows = await impactRows(deps.db, visible, id, from, pageSize + 1)
  return {
    on: impactOn,
    counts: (await impactCounts(deps.db, visible, id)).map((row) => ({...row, count: Number(row.count)})),
    items: rows.slice(0, pageSize).map(({label, outcomeBefore, outcomeAfter, dueBefore, dueAfter, ...record}) => ({
      ...{label, outcomeBefore, outcomeAfter, href: recordHref(reading, record)},
      ...(seesValues(reading, rule, record) ? {dueBefore, dueAfter} : {dueBefore: null, dueAfter: null}),
    })),
    pager: pagerOf(
      from > 0 ? paths.change(id) : null,
      rows.length > pageSize ? withQuery(paths.change(id), {from: from + pageSize}) : null,
    ),
  }
}

async function warningsOf(deps: Deps, change: RuleChangeTable, t: Translate) {
  const broken = catalogueOf(deps).broken.get(change.id)
  if (broken)
    return {title: t('ruleChange.brokenWhy'), items: broken.map((each) => ({text: problemText(each, t), href: null}))}
  const edit = editOf(change)
  if (edit.kind !== 'numbers' && edit.kind !== 'confirm') return null
  const isFixed = (name: string) => [edit.numbers?.[name] ?? []].flat().length > 0
  const own = (await officeParameters(deps.db, change.ruleId)).filter(
    ({name, to}) => isFixed(name) && (to ?? change.fromDay) >= change.fromDay,
  )
  const items = own.map(({name, value}) => ({
    text: `${parameterLabel(name, t)} ${value}`,
    href: paths.parameter(change.ruleId, name),
  }))
  return items.length > 0 ? {title: t('ruleChange.ownNumbers'), items} : null
}

export async function changePage(ctx: Ctx, deps: Deps, change: RuleChangeTable) {
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const {id, ruleId, state, kind} = change
  const path = paths.change(id)
  const {title, lines} = summaryOf(change, lang)
  const trial = lawWithRuleOf(deps, change)
  const before = catalogueOf(deps).rules.get(ruleId)
  const after = catalogueOf(trial).rules.get(ruleId)
  const keeps = can(caller.ability, 'edit', 'RuleChange', change)
  const job =
    state === 'draft' && change.impactOn === null ? await jobProgress(deps.db, change.impactJobId ?? '') : null
  const isUnderWay = job !== null && job.state !== 'failed'
  const [request] = await decisionsOf(deps.db, 'RuleChange', id)
  const isLatest = state === 'approved' && unrevoked(await changesOfRule(deps.db, ruleId)).at(-1)?.id === id
  const link = (name: string, href: string, icon: string) => ({label: t(`ruleChange.${name}`), href, icon})
  const warnings = await warningsOf(deps, change, t)
  const isNewCase = ({name, expect}: {name: string; expect: string}) =>
    !before?.cases.some((each) => each.name === name && each.expect === expect)
  return {
    ...pageHead(title, ...changesCrumbs(t)),
    ...{id, ruleId, state, kind, path, lines, reason: change.reason},
    lead: t(`ruleChange.kind.${kind}`),
    badge: changeBadge(deps, change, t),
    warning: warnings && {tone: 'attention', text: null, ...warnings},
    again: keeps && state === 'withdrawn' ? withQuery(readJson(change.typed).path, {copy: id}) : null,
    menu: [
      before ? link('toRule', paths.rule(ruleId), 'scale') : [],
      request && (await knownDecision(deps.db, caller.ability, request.id))
        ? link('toRequest', decisionPath(request.id), 'clipboard')
        : [],
      keeps && isOpen(change) ? link('form.withdraw.title', `${path}/withdrawal`, 'pencil') : [],
      keeps && isLatest ? link('form.revoke.title', `${path}/revocation`, 'trash') : [],
    ].flat(),
    progress: isUnderWay
      ? {id: 'impact-progress', label: t('ruleChange.working'), percent: job.percent, note: null}
      : null,
    impact: state === 'withdrawn' ? null : await impactOf(ctx, trial, change),
    mayAct: keeps && state === 'draft' && !isUnderWay,
    cases:
      after && isOpen(change)
        ? after.cases.filter(isNewCase).map((each) => ({
            name: each.name,
            facts: caseFacts(after, each, lang),
            outcome: outcomeName(each.expect, isMissedCase(after, each)),
          }))
        : [],
    files: await filesFor(deps, 'RuleChange', id, t),
    history: (await timelineFor(deps, caller, 'RuleChange', id, lang)).events,
  }
}
