// Service Link: the letters that forward a matter to an agency, and their follow-up.

import {canSome, type Listener} from '#core'
import type {ApprovalKind} from '#services/approvals'
import type {DocumentTemplate} from '#services/documents'
import type {NavEntry, PanelLoader} from '#web'
import {matterSubject} from '../matter/matter.ts'
import {referralLetterPanel} from './link.page.ts'
import {referralSubject, serviceLinksPath} from './link.ts'
import {remindAgenciesNightly} from './remind.ts'
import {reassignClosedAgencyReferrals, syncReferralsWithMatters} from './sync.ts'
import {hasReadableReferral} from './tasks.store.ts'

export {referralRecordKinds} from './link.store.ts'
export {referralPath, referralSubject} from './link.ts'
export {referralRuleSubject} from './rule-subject.ts'

export const referralJobs = {'damrongtham.remind': remindAgenciesNightly}

export const referralListeners: Listener[] = [
  {hears: [matterSubject], listen: syncReferralsWithMatters},
  {hears: ['Unit'], listen: reassignClosedAgencyReferrals},
]

export const loadReferralApprovalKind = async (): Promise<ApprovalKind> => ({
  ...(await import('./letter.proposal.ts')).referralApprovalKind,
  printed: await loadReferralLetterTemplate(),
  signatureDate: {
    correct: (await import('./entry.actions.ts')).correctReferralSignatureDate,
    follows: async (db, id, t) =>
      (await import('./consequences.ts')).describeReferralCorrectionEffects(db, id, true, t),
  },
})

export const referralMailSourceLoaders = {
  [referralSubject]: async () => (await import('./letter.mail.ts')).referralMail,
}

// `recordNumber` is attached to these two templates here, because the numbering actions import the templates.
export const loadReferralLetterTemplate = async (): Promise<DocumentTemplate> => ({
  ...(await import('./letter.paper.ts')).referralLetterTemplate,
  recordNumber: (await import('./numbering.actions.ts')).renumberReferralLetter,
})

export const loadReferralReminderTemplate = async (): Promise<DocumentTemplate> => ({
  ...(await import('./letter.paper.ts')).referralReminderTemplate,
  recordNumber: (await import('./numbering.actions.ts')).renumberReferralReminder,
})

export const referralPanels: PanelLoader = async (deps, caller, of, lang) =>
  of.subject === referralSubject ? referralLetterPanel(deps, caller, of, lang) : []

export const referralNav: NavEntry = {
  label: 'link.many',
  href: serviceLinksPath,
  group: 'complaints',
  order: 4,
  isEmptyInbox: async (db, {ability}) =>
    !canSome(ability, 'edit', referralSubject) && !(await hasReadableReferral(db, ability)),
  shows: (ability, actor) =>
    canSome(ability, 'edit', referralSubject) ? actor.kind === 'account' : canSome(ability, 'answer', referralSubject),
}
