// Service Link: the letters that forward a matter to an agency, and their follow-up.

import type {Listener} from '#core'
import {lazy} from '#lib'
import type {PanelsFor} from '#web'
import {matterSubject} from '../matter/matter.ts'
import {linkMatter, linkSubject} from './link.ts'

export {linkRecords} from './link.store.ts'
export {linkPath, linkSubject} from './link.ts'
export {linkRuleSubject} from './rule-subject.ts'
export {linkNav, linkTasks, linkTiles} from './tasks.ts'

export const linkJobs = {'damrongtham.remind': lazy(async () => (await import('./remind.ts')).remindNightly)}

export const linkListeners: Listener[] = [
  {hears: [matterSubject], listen: lazy(async () => (await import('./follow.ts')).followMatters)},
  {hears: ['Unit'], listen: lazy(async () => (await import('./follow.ts')).followAgencies)},
]

export const linkApprovals = {[linkMatter]: async () => (await import('./letter.paper.ts')).proposedLetter}

export const linkDispatches = {[linkSubject]: async () => (await import('./letter.mail.ts')).linkMail}

export const linkBriefing = lazy(async () => (await import('./briefing.ts')).briefingNews)

export const linkLetter = async () => (await import('./letter.paper.ts')).letterForm

export const linkReminder = async () => (await import('./letter.paper.ts')).reminderForm

export const linkPanels: PanelsFor = async (deps, caller, of, lang) =>
  of.subject === linkSubject ? (await import('./link.section.ts')).letterPanel(deps, caller, of, lang) : []
