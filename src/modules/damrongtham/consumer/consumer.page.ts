// The consumer dispute section on a matter's page.

import {loadTimeline} from '#services/history'
import {formatBaht, formatDay} from '#thai'
import {loadRecordPanels} from '#web'
import {buildPendingDeadlinesCallout} from '../counter/law.ts'
import {availableStepLinks, buildCorrectionAndWithdrawalPaths} from '../counter/step.ts'
import type {MatterPageContext, MatterSection} from '../matter/section.ts'
import {disputeSteps, loadDisputeCase} from './consumer.actions.ts'
import {findDispute} from './consumer.store.ts'
import {
  disputeDocumentPath,
  disputePath,
  disputeSubject,
  listDisputeDeadlines,
  listUnsentConsumerNotices,
  mediationCorrectionPath,
} from './consumer.ts'
import type {DisputeTable, MediationTable} from './tables.ts'

export const consumerSection: MatterSection = async (reading) => {
  const {deps, caller, matter, may, lang, t} = reading
  const {id} = matter
  if (matter.nature !== 'consumer' && !(await findDispute(deps.db, id))) return {}
  const it = await loadDisputeCase(deps, deps.db, matter)
  const links = may.keep ? availableStepLinks(disputeSteps, it, 'consumer', disputePath(id), t) : []
  const due = matter.state === 'ours' && buildPendingDeadlinesCallout(listDisputeDeadlines(it), it.today, t)
  const top = due ? {top: {view: 'partials/callout', model: due}} : {}
  if (!it.dispute) return {...top, ways: links}
  const [panels, history] = await Promise.all([
    loadRecordPanels(deps, caller, {subject: disputeSubject, id}, lang),
    loadTimeline(deps, caller, disputeSubject, id, lang, 20),
  ])
  const model = {
    slips: may.keep ? buildCorrectionAndWithdrawalPaths(disputePath(id)) : null,
    facts: buildDisputeFacts(it.dispute, reading),
    papers: documentLinks(it.dispute, reading),
    meetings: it.meetings.map((meeting) => buildMediationView(meeting, reading)),
    ways: links.filter(({next}) => !next),
    panels,
    history: history.events,
  }
  return {
    ...top,
    main: {view: 'damrongtham/consumer/_section', model, tab: 'consumer'},
    ways: links.filter(({next}) => next),
  }
}

const toLabelledValues = (values: Record<string, string | null>, {t}: MatterPageContext) =>
  Object.entries(values).flatMap(([name, value]) => (value ? [{label: t(`consumer.field.${name}`), value}] : []))

function buildDisputeFacts(row: DisputeTable, reading: MatterPageContext) {
  const {may, lang, t} = reading
  const day = (on: string | null) => on && formatDay(on, lang, 'long')
  const {firmName, firmTaxNumber, firmAddress, goods, paidBy, damage, wish, evidence} = row
  const missing = listUnsentConsumerNotices(row).map((notice) => t(`consumer.notices.${notice}`))
  return toLabelledValues(
    {
      ...{firmName, firmTaxNumber, firmAddress, goods},
      boughtOn: day(row.boughtOn),
      price: row.price === null ? null : `${formatBaht(row.price)} ${t('form.moneyUnit')}`,
      ...{paidBy, damage, wish, evidence},
      notices: missing.length > 0 ? t('consumer.missing', {missing: missing.join(', ')}) : t('consumer.allTold'),
      noticesToldOn: day(row.noticesToldOn),
      evidenceAskedOn: day(row.evidenceAskedOn),
      evidenceWanted: row.evidenceComplete ? null : row.evidenceWanted,
      settledOn: day(row.settledOn),
      terms: may.keep ? row.terms : null,
      unsettledKnownOn: day(row.unsettledKnownOn),
      unsettledWhy: row.unsettledWhy && t(`consumer.unsettledWhy.${row.unsettledWhy}`),
      referredOn: day(row.referredOn),
      opinion: row.opinion,
      decidedOn: day(row.decidedOn),
      decision: row.decision,
    },
    reading,
  )
}

const linksTo = (documents: Record<string, unknown>, id: string, query: string, {may, t}: MatterPageContext) =>
  Object.keys(documents)
    .filter((name) => may.keep && documents[name])
    .map((name) => ({label: t(`consumer.paper.${name}`), href: disputeDocumentPath(id, name) + query}))

const documentLinks = ({id, evidenceAskedOn, settledOn, referredOn}: DisputeTable, reading: MatterPageContext) =>
  linksTo({notices: true, evidence: evidenceAskedOn, agreement: settledOn, referral: referredOn}, id, '', reading)

/** Builds the view of one mediation meeting. Only the centre's staff see who attended and what was offered. */
function buildMediationView(row: MediationTable, reading: MatterPageContext) {
  const {may, t} = reading
  const {round, heldOn, plannedOn, beginsAt, venue, present, offer, result} = row
  return {
    title: t('consumer.round', {round}),
    correct: may.keep && heldOn ? mediationCorrectionPath(row.disputeId, row.id) : null,
    when: heldOn
      ? t('consumer.held', {day: heldOn, venue})
      : t('consumer.planned', {day: plannedOn, time: beginsAt, venue}),
    facts: toLabelledValues(
      {...(may.keep && {present, offer}), result: result && t(`consumer.result.${result}`)},
      reading,
    ),
    papers: linksTo({invitation: true, record: heldOn}, row.disputeId, `?round=${round}`, reading),
  }
}
