// Service Link: the letters that forward a matter to an agency, and their follow-up.

import {canSome, type Listener} from '#core'
import type {NavEntry, PanelsFor} from '#web'
import {matterSubject} from '../matter/matter.ts'
import {followAgencies, followMatters} from './follow.ts'
import {letterPanel} from './link.page.ts'
import {linkMatter, linkSubject, linksPath} from './link.ts'
import {remindNightly} from './remind.ts'
import {hasReadableLink} from './tasks.store.ts'

export {linkRecords} from './link.store.ts'
export {linkPath, linkSubject} from './link.ts'
export {linkRuleSubject} from './rule-subject.ts'
export {briefingNews as linkBriefing} from './tasks.ts'

export const linkJobs = {'damrongtham.remind': remindNightly}

export const linkListeners: Listener[] = [
  {hears: [matterSubject], listen: followMatters},
  {hears: ['Unit'], listen: followAgencies},
]

export const linkApprovals = {[linkMatter]: async () => (await import('./letter.paper.ts')).proposedLetter}

export const linkDispatches = {[linkSubject]: async () => (await import('./letter.mail.ts')).linkMail}

export const linkLetter = async () => (await import('./letter.paper.ts')).letterForm

export const linkReminder = async () => (await import('./letter.paper.ts')).reminderForm

export const linkPanels: PanelsFor = async (deps, caller, of, lang) =>
  of.subject === linkSubject ? letterPanel(deps, caller, of, lang) : []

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
