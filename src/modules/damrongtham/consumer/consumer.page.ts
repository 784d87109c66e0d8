// The consumer dispute section on a matter's page.

import {timelineFor} from '#services/history'
import {formatBaht, formatDay} from '#thai'
import {panelsOf} from '#web'
import {dueCallout} from '../counter/law.ts'
import {correctionPaths, linksOf} from '../counter/step.ts'
import type {Reading, Section} from '../matter/section.ts'
import {caseOf, disputeSteps} from './consumer.actions.ts'
import {disputeOf} from './consumer.store.ts'
import {
  disputePath,
  disputeSubject,
  documentPath,
  duesOfDispute,
  meetingCorrectionPath,
  noticesMissing,
} from './consumer.ts'
import type {DisputeTable, MediationTable} from './tables.ts'

export const consumerSection: Section = async (reading) => {
  const {deps, caller, matter, may, lang, t} = reading
  const {id} = matter
  if (matter.nature !== 'consumer' && !(await disputeOf(deps.db, id))) return {}
  const it = await caseOf(deps, deps.db, matter)
  const links = may.keep ? linksOf(disputeSteps, it, 'consumer', disputePath(id), t) : []
  const due = matter.state === 'ours' && dueCallout(duesOfDispute(it), it.today, t)
  const top = due ? {top: {view: 'partials/callout', model: due}} : {}
  if (!it.dispute) return {...top, ways: links}
  const [panels, history] = await Promise.all([
    panelsOf(deps, caller, {subject: disputeSubject, id}, lang),
    timelineFor(deps, caller, disputeSubject, id, lang, 20),
  ])
  const model = {
    slips: may.keep ? correctionPaths(disputePath(id)) : null,
    facts: factsOf(it.dispute, reading),
    papers: documentLinks(it.dispute, reading),
    meetings: it.meetings.map((meeting) => meetingOf(meeting, reading)),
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

const factsFrom = (values: Record<string, string | null>, {t}: Reading) =>
  Object.entries(values).flatMap(([name, value]) => (value ? [{label: t(`consumer.field.${name}`), value}] : []))

function factsOf(row: DisputeTable, reading: Reading) {
  const {may, lang, t} = reading
  const day = (on: string | null) => on && formatDay(on, lang, 'long')
  const {firmName, firmTaxNumber, firmAddress, goods, paidBy, damage, wish, evidence} = row
  const missing = noticesMissing(row).map((notice) => t(`consumer.notices.${notice}`))
  return factsFrom(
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

const linksTo = (documents: Record<string, unknown>, id: string, query: string, {may, t}: Reading) =>
  Object.keys(documents)
    .filter((name) => may.keep && documents[name])
    .map((name) => ({label: t(`consumer.paper.${name}`), href: documentPath(id, name) + query}))

const documentLinks = ({id, evidenceAskedOn, settledOn, referredOn}: DisputeTable, reading: Reading) =>
  linksTo({notices: true, evidence: evidenceAskedOn, agreement: settledOn, referral: referredOn}, id, '', reading)

/** Builds the view of one mediation meeting. Only the centre's staff see who attended and what was offered. */
function meetingOf(row: MediationTable, reading: Reading) {
  const {may, t} = reading
  const {round, heldOn, plannedOn, beginsAt, venue, present, offer, result} = row
  return {
    title: t('consumer.round', {round}),
    correct: may.keep && heldOn ? meetingCorrectionPath(row.disputeId, row.id) : null,
    when: heldOn
      ? t('consumer.held', {day: heldOn, venue})
      : t('consumer.planned', {day: plannedOn, time: beginsAt, venue}),
    facts: factsFrom({...(may.keep && {present, offer}), result: result && t(`consumer.result.${result}`)}, reading),
    papers: linksTo({invitation: true, record: heldOn}, row.disputeId, `?round=${round}`, reading),
  }
}
