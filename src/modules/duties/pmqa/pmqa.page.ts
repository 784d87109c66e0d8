// The sections specific to PMQA, the public sector management quality assessment. They are added to the generic pages
// for a duty's year and its checklist items.

import {can, type Deps, type Translate} from '#core'
import {readJson} from '#lib'
import {indicatorPath, listYearlyScoreIndicators} from '#modules/performance'
import {decisionPath, findVisibleDecision, listRecordDecisions} from '#services/approvals'
import {buildReportBlocksModel} from '#services/live-pages'
import {formatDay} from '#thai'
import {type DutyItemTable, dutyItemPath, dutyItemSubject, dutySubject} from '../duty.ts'
import {listDutyItemSummaries} from '../item/summary.store.ts'
import {buildDutyItemRows} from '../item/summary.ts'
import type {ActionLink, DutyItemSection, DutyKindHooks, DutyPageContext, DutySection} from '../kind-hooks.ts'
import {copyPmqaYear} from './answer.actions.ts'
import {isPmqaStepAllowed, type PmqaStep, pmqaTargetRange} from './assessment.actions.ts'
import {findImprovementTargetCode, type PmqaCriterion, type PmqaYear} from './evaluation.ts'
import {buildPmqaProfileBlocks, buildPmqaScoreTable} from './pmqa.paper.ts'
import {loadPmqaYear, loadPmqaYearAndPrevious} from './pmqa.store.ts'
import {hasReachedPmqaStage, pmqaAnswerParts, pmqaItemPath, pmqaStages, pmqaYearPath} from './pmqa.ts'
import {formatPmqaScore, isBlockedByLowerLevels, toIndicatorScore} from './score.ts'
import {describePmqaScoreSource} from './score-basis.ts'
import {describePmqaScoreTableSource, listPmqaScoringWarnings} from './warnings.ts'

const scoreText = (score: number | undefined) => (score === undefined ? null : formatPmqaScore(score))
export const buildWarningsCallout = (texts: string[]) =>
  texts.length > 0
    ? {tone: 'attention', title: null, text: null, items: texts.map((text) => ({text, href: null}))}
    : null

/**
 * A PMQA criterion has several levels, each with its own requirements (check points). Returns the unmet requirements of
 * the lowest level that still has any.
 */
export const listNextUnmetCheckPoints = ({computed}: PmqaYear, {checks}: PmqaCriterion): string[] =>
  (computed ? checks : [])
    .map((level) => level.flatMap(({point, by}) => (by ? [] : [point])))
    .find(({length}) => length > 0) ?? []

function buildStageProgress({stage, assessment: row}: PmqaYear, {t, lang}: DutyPageContext) {
  const days = [row?.profileUpdatedOn, null, row?.reviewedOn, row?.approvedOn, row?.submittedOn, row?.assessedOn]
  return pmqaStages.map((each, at) => ({
    place: at + 1,
    label: t(`pmqa.stage.${each}`),
    done: at < pmqaStages.indexOf(stage),
    current: each === stage,
    on: days[at] ? formatDay(days[at], lang, 'short') : null,
  }))
}

/**
 * Lists the performance indicators for which the PMQA (management quality) score can be reported as the result.
 * `chosen` is the default: the indicator used before, or else one with PMQA in its name.
 */
export async function listPmqaIndicators({db, clock}: Deps, {duty, marks, assessment}: PmqaYear, t: Translate) {
  const all = await listYearlyScoreIndicators(db, {...duty, ...pmqaTargetRange(marks.levels)})
  const chosen = all.find(({id}) => id === assessment?.indicatorId) ?? all.find(({name}) => /PMQA|4\.0/i.test(name))
  const after = (chosen ?? all[0])?.opensAfter
  return {all, chosen, notYet: after && after >= clock.today() ? t('pmqa.reportedAfter', {day: after}) : null}
}

/**
 * Describes whether the current score has been reported to the performance agreement's indicator, and whether it still
 * can be.
 */
async function describeIndicatorStatus(now: PmqaYear, {deps, t}: DutyPageContext) {
  if (!isPmqaStepAllowed('indicator', now.stage)) return {fact: [], waits: false, possible: false}
  const {all, chosen, notYet} = await listPmqaIndicators(deps, now, t)
  const result = chosen?.hundredths == null ? null : {...chosen, score: formatPmqaScore(chosen.hundredths)}
  const same = result?.hundredths === now.final?.overall
  const note = result ? t(same ? 'pmqa.reported' : 'pmqa.reportedOther', {score: result.score}) : notYet
  const value = result?.name ?? t(all.length > 0 ? 'pmqa.unreported' : 'pmqa.noIndicator')
  const possible = now.official !== null && !notYet && (result ? [result] : all).some(({sentOn}) => sentOn === null)
  return {fact: [{label: t('duty.field.indicator'), value, id: result?.id, note}], waits: possible && !same, possible}
}

async function approvalLinks({deps: {db}, caller, duty, t}: DutyPageContext): Promise<ActionLink[]> {
  const [latest] = await listRecordDecisions(db, dutySubject, duty.id)
  if (!latest || !(await findVisibleDecision(db, caller.ability, latest.id))) return []
  return [{name: 'decision', label: t('pmqa.way.decision'), href: decisionPath(latest.id), next: false}]
}

async function buildYearSection(reading: DutyPageContext): Promise<DutySection> {
  const {deps, duty, may, t, caller} = reading
  const [now, last] = await loadPmqaYearAndPrevious(deps.db, duty.unitId, duty.fiscalYear)
  if (!now) return {}
  const {stage, asked, computed, assessedItems, final, official, marks, plan} = now
  const [reported, paper, all] = await Promise.all([
    describeIndicatorStatus(now, reading),
    approvalLinks(reading),
    plan.length > 0 ? listDutyItemSummaries(deps.db, duty.id) : [],
  ])
  const link = (name: string, next = false): ActionLink => ({
    name,
    label: t(`pmqa.way.${name}`),
    href: pmqaYearPath(duty.id, name),
    next,
  })
  const step = (name: PmqaStep, next: boolean) => (may.keep && isPmqaStepAllowed(name, stage) ? [link(name, next)] : [])
  const {head, rows} = buildPmqaScoreTable(now, last, t)
  const indicator = official && toIndicatorScore(marks.levels, official.overall)
  const closes = new Map(plan.map((item) => [item.id, findImprovementTargetCode(item)]))
  const worths = marks.levels.map(({name, worth}) => `${name} ${worth}`).join(', ')
  const formula = {label: t('dutyList.formula'), value: worths, href: null, note: t('dutyList.formulaNote')}
  const readsAgreement = can(caller.ability, 'edit', dutySubject, duty)
  const lacksAssessorTotal = now.assessed?.origin === 'unconfirmed'
  const model = {
    stage,
    overall: scoreText(final?.overall),
    heading: final ? t('pmqa.scoreIs', {score: formatPmqaScore(final.overall)}) : t('pmqa.noScore'),
    basis: describePmqaScoreTableSource(now, t),
    isComputed: computed !== null,
    path: buildStageProgress(now, reading),
    notice: buildWarningsCallout([
      ...listPmqaScoringWarnings(now, t),
      ...(lacksAssessorTotal ? [t('pmqa.askAssessorTotal')] : []),
    ]),
    head: head.slice(1),
    rows: rows.map(([name, ...cells]) => ({name, cells: cells.map((text, at) => ({text, label: head[at + 1]}))})),
    facts: [
      ...(official
        ? [
            {
              label: t('pmqa.asIndicator'),
              value: indicator === null ? t('pmqa.belowTarget') : formatPmqaScore(indicator),
              href: null,
              note: t('pmqa.asIndicatorNote', {score: formatPmqaScore(official.overall)}),
            },
          ]
        : []),
      ...(computed && duty.listEditedOn ? [formula] : []),
      ...reported.fact.map(({id, ...fact}) => ({...fact, href: id && readsAgreement ? indicatorPath(id) : null})),
      ...(now.assessment?.assessorNote
        ? [{label: t('duty.field.assessorNote'), value: now.assessment.assessorNote, href: null, note: null}]
        : []),
    ],
    profile: now.assessment ? buildReportBlocksModel(buildPmqaProfileBlocks(now.assessment, t)) : null,
    isAssessed: assessedItems.size > 0,
    items: asked.map((each) => ({
      name: `${each.item.code} ${each.item.title}`,
      href: dutyItemPath(each.item.id),
      own: scoreText(computed?.items.get(each.item.code)),
      assessor: scoreText(assessedItems.get(each.item.code)),
      gaps: listNextUnmetCheckPoints(now, each).join(' · '),
      planned: [...closes.values()].includes(each.item.code),
      plan: may.keep ? pmqaItemPath(each.item.id, 'gap') : null,
    })),
    plan: buildDutyItemRows(
      all.filter(({id}) => closes.has(id)),
      deps.clock.today(),
      t,
    ).map((row) => ({...row, gap: closes.get(row.id), reason: plan.find(({id}) => id === row.id)?.reason ?? null})),
  }
  const links = [
    ...step('profile', stage === 'profile'),
    ...step(
      'owners',
      asked.some(({item}) => item.ownerId === null),
    ),
    ...step('review', now.incomplete.length === 0),
    ...step('submission', stage === 'approved'),
    ...step('score', !official && !lacksAssessorTotal && hasReachedPmqaStage(stage, 'submitted')),
    ...step('assessor', stage === 'submitted' || lacksAssessorTotal),
    ...(reported.possible ? step('indicator', reported.waits) : []),
    ...step('amendment', false),
    ...step('from-paper', false),
    ...step('correction', false),
    ...paper,
    link('print'),
  ]
  return {main: [{view: 'duties/pmqa/year', model}], ways: links}
}

/**
 * Builds the view model of a PMQA item's levels, each with the criteria (check points) to meet. A level can be blocked
 * because a lower one is incomplete. Its fulfilled criteria are then shown as met but not counted.
 */
function buildLevelModels({levels}: PmqaYear, {checks, counts}: PmqaCriterion, t: Translate) {
  return checks.map((level, at) => ({
    name: `${levels[at]?.name} ${counts[at]?.done}/${counts[at]?.all}`,
    points: level.map(({point, claimed, by}) => {
      const is = by ? (isBlockedByLowerLevels(levels, counts, at) ? 'shut' : 'met') : claimed ? 'bare' : 'unmet'
      const tone = {met: 'good', shut: 'attention', bare: 'attention', unmet: 'neutral'}[is]
      return {point, is, tone, note: t(`pmqa.point.${is}`, {evidence: by?.title ?? ''})}
    }),
  }))
}

async function buildItemSection(reading: DutyPageContext, row: DutyItemTable): Promise<DutyItemSection> {
  const {deps, duty, may, t, caller} = reading
  const [now, last] = await loadPmqaYearAndPrevious(deps.db, duty.unitId, duty.fiscalYear)
  const criterion = now?.asked.find(({item}) => item.id === row.id)
  if (!now || !criterion) return {}
  const score = (label: string, value: number | undefined) =>
    value === undefined ? [] : [{label, value: formatPmqaScore(value), href: null, note: null}]
  const before =
    last && last.basis.kind !== 'unconfirmed' && hasReachedPmqaStage(last.stage, 'approved')
      ? (last.assessedItems.get(row.code) ?? last.computed?.items.get(row.code))
      : undefined
  const ties = readJson(criterion.answer?.ties ?? '[]')
  const actions = now.plan.filter(
    (each) => findImprovementTargetCode(each) === row.code && can(caller.ability, 'read', dutyItemSubject, each),
  )
  const model = {
    score: scoreText(now.computed?.items.get(row.code)),
    notice: buildWarningsCallout(now.pastGate.includes(row.code) ? [t('pmqa.pastGate', {codes: row.code})] : []),
    texts: [
      ...pmqaAnswerParts.map((part) => ({label: t(`pmqa.part.${part}`), text: criterion.answer?.[part] ?? null})),
      ...ties.map((part) => ({label: t('pmqa.tied', {part}), text: now.assessment?.[part] ?? null})),
    ],
    levels: now.computed ? buildLevelModels(now, criterion, t) : [],
    basis: describePmqaScoreSource(now.basis, t),
    source: duty.listSource,
    facts: [
      ...score(t('pmqa.own'), now.computed?.items.get(row.code)),
      ...score(t('pmqa.byAssessor'), now.assessedItems.get(row.code)),
      ...score(t('pmqa.ofYear', {year: duty.fiscalYear - 1}), before),
      ...actions.map(({id, title, state}) => ({
        label: t('pmqa.plan'),
        value: title,
        href: dutyItemPath(id),
        note: t(`dutyItem.state.${state}`),
      })),
    ],
  }
  const link = (shows: boolean, name: string, label: string, next = false) =>
    shows ? [{name: `pmqa-${name}`, label: t(`pmqa.way.${label}`), href: pmqaItemPath(row.id, name), next}] : []
  const links = [
    ...link(may.answer && !hasReachedPmqaStage(now.stage, 'reviewed'), 'answer', 'answer', row.state === 'open'),
    ...link(may.keep, 'gap', 'gap'),
    ...link(true, 'print', 'printItem'),
  ]
  // Remove the mention of check points from the requirement's text if this year's score is entered by hand, because the
  // page then shows no check points.
  const wordDemand = (text: string) => (now.computed ? text : text.replace('หลักฐานของจุดตรวจที่ผ่าน', 'หลักฐาน'))
  return {main: [{view: 'duties/pmqa/item', model}], ways: links, wordDemand}
}

export const pmqaHooks: DutyKindHooks = {
  // Items are answered with the PMQA answer form until the review freezes the answers. After that, any item that is
  // still open is completed with the standard form for duty items.
  ownAnswer: async (db, duty) => !hasReachedPmqaStage((await loadPmqaYear(db, duty)).stage, 'reviewed'),
  year: buildYearSection,
  item: buildItemSection,
  copy: copyPmqaYear,
  hindrances: async (db, duty) =>
    hasReachedPmqaStage((await loadPmqaYear(db, duty)).stage, 'submitted') ? [] : [{key: 'pmqa.problem.unsent'}],
}
