// Liaison with the Office of the Civil Service Commission (ก.พ.): comparing exports of its systems with the register,
// and answering its letters.

import {type Ability, type Action, canSome, type DefineAbilities, entity, type Subject, type Translate} from '#core'
import {pageHead} from '#web'
import {personnelRegisterRoles} from '../abilities.ts'
import type {} from './tables.ts'

export const liaisonPath = '/personnel/liaison'
export const comparisonsPath = `${liaisonPath}/comparisons`
export const comparisonPath = (id: string): string => `${comparisonsPath}/${id}`
export const externalEntryPath = `${liaisonPath}/keying`
export const orderExternalEntryPath = (id: string): string => `${externalEntryPath}/orders/${id}`
export const differencesExternalEntryPath = `${externalEntryPath}/differences`
export const commissionLettersPath = `${liaisonPath}/letters`
export const commissionLetterPath = (id: string): string => `${commissionLettersPath}/${id}`

export const externalPersonnelSystems = ['DPIS', 'SEIS'] as const
/**
 * The staff that an export is expected to contain: those of the offices and staff categories that appear in it, or
 * everyone whose file the uploading user maintains.
 */
export const staffComparisonScopes = ['named', 'all'] as const

/**
 * Users who maintain personnel files may compare those files with an export from an external personnel system. The
 * province's HR staff may read and edit the Civil Service Commission's letters.
 */
export const liaisonAbilities: DefineAbilities = ({allow, has, units, provinces}) => {
  if (has(...personnelRegisterRoles))
    allow(['read', 'edit'], 'Comparison', {unitId: {$in: units(...personnelRegisterRoles)}})
  if (has('hr-head', 'hr-officer'))
    allow(['read', 'edit'], 'CommissionLetter', {unitId: {$in: provinces('hr-head', 'hr-officer')}})
  if (has('head-of-office')) allow('read', 'CommissionLetter', {unitId: {$in: provinces('head-of-office')}})
}

export const comparisons = entity('comparison', {
  subject: 'Comparison',
  event: 'personnel.comparison',
  name: 'fileName',
  lists: ['compared'],
  page: {label: 'comparison.one', messages: 'comparison', href: comparisonPath},
})

export const commissionLetters = entity('commissionLetter', {
  subject: 'CommissionLetter',
  event: 'personnel.commissionLetter',
  name: 'title',
  page: {label: 'commissionLetter.one', messages: 'commissionLetter', href: commissionLetterPath},
})

const sections: {label: string; href: string; subject: Subject; action?: Action}[] = [
  {label: 'comparison.many', href: comparisonsPath, subject: 'Comparison'},
  {label: 'liaison.keying.orders', href: externalEntryPath, subject: 'Order', action: 'draft'},
  {label: 'liaison.keying.differences', href: differencesExternalEntryPath, subject: 'Comparison'},
  {label: 'commissionLetter.many', href: commissionLettersPath, subject: 'CommissionLetter'},
]

/**
 * The tab for the Civil Service Commission's training courses. It links to the staff development pages, where these
 * courses and their participants are recorded like any other course.
 */
const courses = {label: 'liaison.courses', href: '/duties/development'}

export const listLiaisonSections = (ability: Ability) =>
  sections.filter(({action = 'read', subject}) => canSome(ability, action, subject))

export const liaisonCrumb = (t: Translate) => ({label: t('liaison.title'), href: liaisonPath})

/** Builds the page heading and tabs shared by the main pages of the liaison sections. */
export const liaisonSectionHeader = (ability: Ability, path: string, t: Translate) => ({
  ...pageHead(t('liaison.title')),
  tabsLabel: t('liaison.title'),
  tabs: [...listLiaisonSections(ability), ...(canSome(ability, 'read', 'Course') ? [courses] : [])].map(
    ({label, href}) => ({
      label: t(label),
      href,
      current: href === path,
    }),
  ),
})
