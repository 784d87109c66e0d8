// The paths of the resolution register (ทะเบียนมติ): searchable resolutions, and the tasks that follow from them.
import type {Translate} from '#core'
import {isInquiryCommittee} from '../meeting/meeting.ts'

export const resolutionsPath = '/resolutions'
export const resolutionTasksPath = `${resolutionsPath}/tasks`
export const resolutionTaskPath = (id: string): string => `${resolutionTasksPath}/${id}`
export const sharedTaskCorrectionPath = (id: string): string => `${resolutionTaskPath(id)}/correction/all`
/** The path of the form that chooses which resolution a draft order cites. */
export const orderResolutionCitationPath = (orderId: string): string => `${resolutionsPath}/citations/${orderId}`

export const buildRegisterTabs = (current: string, t: Translate) =>
  [
    {label: t('resolutions.title'), href: resolutionsPath},
    {label: t('resolutions.tasks.title'), href: resolutionTasksPath},
  ].map((tab) => ({...tab, current: tab.href === current}))

export const isSecretMatter = (row: {secrecy: string; committeeKind: string}): boolean =>
  row.secrecy !== 'open' || isInquiryCommittee(row)
