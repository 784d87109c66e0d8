// Service Link: the letters that forward a matter to an agency, and their follow-up.

import {canSome, type Listener} from '#core'
import type {NavEntry, PanelLoader} from '#web'
import {matterSubject} from '../matter/matter.ts'
import {linkLetterPanel} from './link.page.ts'
import {linkDocumentType, linkSubject, linksPath} from './link.ts'
import {remindAgenciesNightly} from './remind.ts'
import {reassignClosedAgencyLinks, syncLinksWithMatters} from './sync.ts'
import {hasReadableLink} from './tasks.store.ts'

export {linkRecords} from './link.store.ts'
export {linkPath, linkSubject} from './link.ts'
export {linkRuleSubject} from './rule-subject.ts'
export {overdueLinksBriefing} from './tasks.ts'

export const linkJobs = {'damrongtham.remind': remindAgenciesNightly}

export const linkListeners: Listener[] = [
  {hears: [matterSubject], listen: syncLinksWithMatters},
  {hears: ['Unit'], listen: reassignClosedAgencyLinks},
]

export const linkApprovals = {[linkDocumentType]: async () => (await import('./letter.paper.ts')).linkApprovalKind}

export const linkDispatches = {[linkSubject]: async () => (await import('./letter.mail.ts')).linkMail}

export const loadLinkLetterTemplate = async () => (await import('./letter.paper.ts')).linkLetterTemplate

export const loadLinkReminderTemplate = async () => (await import('./letter.paper.ts')).linkReminderTemplate

export const linkPanels: PanelLoader = async (deps, caller, of, lang) =>
  of.subject === linkSubject ? linkLetterPanel(deps, caller, of, lang) : []

export const linkNav: NavEntry = {
  label: 'link.nav',
  href: linksPath,
  group: 'complaints',
  order: 4,
  isEmptyInbox: async (db, {ability}) =>
    !canSome(ability, 'edit', linkSubject) && !(await hasReadableLink(db, ability)),
  shows: (ability, actor) =>
    canSome(ability, 'edit', linkSubject) ? actor.kind === 'account' : canSome(ability, 'answer', linkSubject),
}
