// The hooks that add ethics content and checks to a duty year.
import {canSome, type Reader} from '#core'
import {decisionPath, findOpenDecision, findVisibleDecision} from '#services/approvals'
import {approvedEditionPath} from '#services/documents'
import {readSetting} from '#services/settings'
import {fiscalYearEnd} from '#thai'
import {type DutyTable, dutySubject} from '../duty.ts'
import type {DutyKindHooks, DutyPageContext} from '../kind-hooks.ts'
import {readEthicsDocumentState} from './document-state.ts'
import {ethicsYears, findEthicsYear, listEthicsActivities} from './ethics.store.ts'
import {
  conductBreachesPath,
  conductBreachSubject,
  type EthicsDocumentKind,
  ethicsDocumentDefinitions,
  ethicsPath,
  ethicsYearPath,
} from './ethics.ts'
import {describeActivityOutcome, readEthicsPlanProgress} from './plan.ts'

/**
 * Whether the province sends its own ethics report. This is a setting, because it is uncertain whether a province must
 * do so (EC-03).
 */
export const isProvinceEthicsReportEnabled = async (
  db: Reader,
  {fiscalYear}: Pick<DutyTable, 'fiscalYear'>,
): Promise<boolean> => (await readSetting(db, 'ethics.ownReport', fiscalYearEnd(fiscalYear))) === 'on'

/** Describes the state of the plan or the report, with a link to its latest request if the reader may open that. */
async function describeDocument({deps: {db}, caller, duty, t}: DutyPageContext, kind: EthicsDocumentKind) {
  const {state, signed, requests} = await readEthicsDocumentState(db, duty.id, kind)
  const latest = requests[0] && (await findVisibleDecision(db, caller.ability, requests[0].id))
  const isAmending = signed !== undefined && state !== 'approved'
  return {
    kind,
    isAmending,
    state,
    name: t(ethicsDocumentDefinitions[kind].label),
    text: t(isAmending ? `ethics.amending.${state}` : `ethics.state.${state}`, {day: signed?.closedOn ?? ''}),
    href: latest ? decisionPath(latest.id) : null,
    approvedPrint: isAmending ? approvedEditionPath(`${ethicsYearPath(duty.id)}/${kind}`) : null,
  }
}

export const ethicsHooks: DutyKindHooks = {
  async year(reading) {
    const {deps, caller, duty, may, t} = reading
    const {db, clock} = deps
    const plan = await readEthicsPlanProgress(db, duty.id)
    const documents = {plan: await describeDocument(reading, 'plan'), report: await describeDocument(reading, 'report')}
    const mayPlan = may.keep && documents.plan.state === 'draft'
    const [year, activities] = await Promise.all([findEthicsYear(db, duty.id), listEthicsActivities(db, duty.id)])
    const at = ethicsYearPath(duty.id)
    const over = clock.today() > fiscalYearEnd(duty.fiscalYear)
    const link = (shown: boolean, name: string, next = false, href = `${at}/${name}`) =>
      shown ? [{name, label: t(`ethics.way.${name}`), href, next}] : []
    function approvalLinks(kind: EthicsDocumentKind, isReady: boolean, isNext: boolean) {
      const names = {draft: isReady ? ['proposal', 'from-paper'] : [], proposed: [], approved: ['amendment']}
      if (documents[kind].isAmending) names.draft.push('abandonment')
      return names[documents[kind].state].flatMap((name) =>
        link(may.keep && year !== undefined, `${kind}-${name}`, isNext && name === 'proposal', `${at}/${kind}/${name}`),
      )
    }
    const owesReport = over && !year?.sentOn && (await isProvinceEthicsReportEnabled(db, duty))
    const model = {
      documents: Object.values(documents),
      plan: plan.map((each) => ({
        title: each.title,
        plannedOn: each.plannedOn,
        outcome: describeActivityOutcome(each, t),
        links: [
          ...link(may.keep && !each.heldOn, 'carriedOut', false, `${at}/activity?planned=${each.id}`),
          ...link(may.keep && !each.heldOn, 'outcome', false, `${at}/planned/${each.id}/outcome`),
          ...link(mayPlan, 'replanning', false, `${at}/planned/${each.id}`),
        ],
      })),
      year: year
        ? {responsible: year.responsible, namedBy: year.namedBy, sentOn: year.sentOn, letter: year.letter}
        : null,
      activities: activities.map(({id, kind, title, heldOn, staff, citizens}) => ({
        title,
        note: t('ethics.activityNote', {kind, day: heldOn, staff, citizens}),
        href: may.keep ? `${at}/activities/${id}` : null,
      })),
    }
    return {
      main: [{view: 'duties/ethics/year', model}],
      ways: [
        ...link(may.keep, 'responsible', !year),
        ...link(mayPlan, 'planned', !over && plan.length === 0),
        ...link(year !== undefined && (plan.length > 0 || documents.plan.isAmending), 'plan'),
        ...approvalLinks('plan', plan.length > 0, !over),
        ...link(may.keep, 'activity'),
        ...link(year !== undefined, 'report'),
        ...approvalLinks('report', over, owesReport),
        ...link(may.keep && year !== undefined, 'sending', owesReport && documents.report.state === 'approved'),
        ...link(may.keep && Boolean(year?.sentOn), 'mistake', false, `${at}/sending/withdrawal`),
        ...link(true, 'advice', false, ethicsPath),
        ...link(canSome(caller.ability, 'edit', conductBreachSubject), 'breaches', false, conductBreachesPath),
      ],
    }
  },
  async hindrances(db, duty) {
    const year = await findEthicsYear(db, duty.id)
    if (!year) return [{key: 'ethics.nameFirst'}]
    if (await findOpenDecision(db, dutySubject, duty.id)) return [{key: 'ethics.problem.waiting'}]
    return !year.sentOn && (await isProvinceEthicsReportEnabled(db, duty)) ? [{key: 'ethics.sendFirst'}] : []
  },
  async copy(tx, {from, to}) {
    const {responsible, namedBy = null} = (await findEthicsYear(tx.db, from.id)) ?? {}
    if (responsible) await ethicsYears.add(tx, {responsible, namedBy, dutyId: to.id, unitId: to.unitId}, 'named')
  },
}
