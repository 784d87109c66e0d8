import type {Translate} from '#core'
import {decryptFieldText, type Keys} from '#lib'
import {formatBaht, formatDay, type Lang} from '#thai'
import {buildPendingDeadlinesCallout} from '../counter/law.ts'
import {availableStepLinks, buildCorrectionAndWithdrawalPaths} from '../counter/step.ts'
import {matterNumber} from '../matter/matter.ts'
import {permitSteps} from './permission.steps.ts'
import {
  applicantEncryptionPurpose,
  hasResultLetter,
  listPermitDeadlines,
  manualsPath,
  type PermitCase,
  parseJsonStringList,
  permitDelayCorrectionPath,
  permitManualPath,
  permitRequestBadge,
  permitRequestPath,
  permitRequestsPath,
} from './permission.ts'
import type {PermitManualTable, PermitRequestTable} from './tables.ts'

export const permitListCrumb = (t: Translate) => ({label: t('permission.many'), href: permitRequestsPath})

const permitTabPaths = {
  open: permitRequestsPath,
  ended: `${permitRequestsPath}?show=ended`,
  all: `${permitRequestsPath}?show=all`,
  manuals: manualsPath,
}

export const buildPermitTabs = (current: keyof typeof permitTabPaths, t: Translate) =>
  Object.entries(permitTabPaths).map(([name, href]) => ({
    label: t(`permission.tab.${name}`),
    href,
    current: name === current,
  }))

const formatManualFee = ({fee}: PermitManualTable, t: Translate): string =>
  fee === 0 ? t('manual.free') : `${formatBaht(fee)} ${t('form.moneyUnit')}`

/** Builds the view model of a citizens' manual, with only its public information. */
export const buildPermitManualViewModel = (manual: PermitManualTable, t: Translate) => ({
  name: manual.title,
  steps: parseJsonStringList(manual.steps),
  papers: parseJsonStringList(manual.papers),
  facts: [
    {label: t('manual.field.agency'), value: manual.agency},
    {label: t('manual.time'), value: t('manual.takes', {days: manual.days})},
    {label: t('manual.field.fee'), value: formatManualFee(manual, t)},
    {
      label: t('manual.field.edition'),
      value: t('manual.published', {edition: manual.edition, day: manual.publishedOn}),
    },
  ],
})

/** Decrypts the applicant's contact details. Returns null if they were encrypted with a different key file. */
function decryptContact(keys: Keys, {id, contactSealed}: PermitRequestTable): string | null {
  try {
    return decryptFieldText(keys, applicantEncryptionPurpose(id), contactSealed)
  } catch {
    return null
  }
}

export function permitRequestPage(
  it: PermitCase,
  {keys, keeps, lang, t}: {keys: Keys; keeps: boolean; lang: Lang; t: Translate},
) {
  const {request, manual, delays, today} = it
  const path = permitRequestPath(request.id)
  const number = matterNumber(request)
  const lacking = parseJsonStringList(request.lacking)
  const day = (on: string | null) => on && formatDay(on, lang, 'long')
  const documentLink = (name: string, query = '') => ({
    label: t(`permission.paper.${name}`),
    href: `${path}/papers/${name}${query}`,
  })
  const links = keeps ? availableStepLinks(permitSteps, it, 'permission', path, t) : []
  const facts = {
    applicant: request.applicant,
    contact: keeps ? decryptContact(keys, request) : null,
    receivedOn: day(request.receivedOn),
    completeOn: day(request.completeOn),
    dueOn: day(request.dueOn),
    decidedOn: day(request.decidedOn),
    decision: request.decision && t(`permission.decision.${request.decision}`),
    grounds: request.grounds,
    toldOn: day(request.toldOn),
  }
  return {
    title: t('permission.title', {number}),
    crumbs: [permitListCrumb(t), {label: number, href: null}],
    state: request.state,
    badge: permitRequestBadge(request, today, t),
    manual: {
      label: t('manual.ofEdition', {title: manual.title, edition: manual.edition}),
      href: permitManualPath(manual.id),
    },
    due: buildPendingDeadlinesCallout(listPermitDeadlines(it), today, t),
    next: links.filter(({next}) => next),
    otherWays: links.filter(({next}) => !next),
    facts: Object.entries(facts).flatMap(([name, value]) =>
      value ? [{label: t(`permission.field.${name}`), value}] : [],
    ),
    slips: keeps ? buildCorrectionAndWithdrawalPaths(path) : null,
    ticks: parseJsonStringList(manual.papers).map((name) => ({
      name,
      badge: lacking.includes(name)
        ? {tone: 'attention', label: t('permission.lacks')}
        : {tone: 'good', label: t('permission.has')},
    })),
    papers: [documentLink('note'), ...(hasResultLetter(request) ? [documentLink('result')] : [])],
    delays: delays.map(({id, explainedOn, why}, at) => ({
      correct: keeps ? permitDelayCorrectionPath(request.id, id) : null,
      explainedOn,
      why,
      papers: [documentLink('delay', `?round=${at + 1}`)],
    })),
  }
}
