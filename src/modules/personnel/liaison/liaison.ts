// Liaison with the ก.พ. office: its systems are compared with the register by file, and its letters are answered.

import {type Ability, type Action, canSome, type DefineAbilities, entity, type Subject, type Translate} from '#core'
import {pageHead} from '#web'
import {registrars} from '../abilities.ts'
import type {} from './tables.ts'

export const liaisonPath = '/personnel/liaison'
export const comparisonsPath = `${liaisonPath}/comparisons`
export const comparisonPath = (id: string): string => `${comparisonsPath}/${id}`
export const keyingPath = `${liaisonPath}/keying`
export const keyingOfOrder = (id: string): string => `${keyingPath}/orders/${id}`
export const keyingOfDifferences = `${keyingPath}/differences`
export const lettersPath = `${liaisonPath}/letters`
export const letterPath = (id: string): string => `${lettersPath}/${id}`

export const systems = ['DPIS', 'SEIS'] as const
/** Who should be in a file: the staff of the offices and kinds that it names, or all whom its sender keeps. */
export const coverings = ['named', 'all'] as const

/** Whoever keeps files compares them. The letters come to the province's HR. */
export const liaisonAbilities: DefineAbilities = ({allow, has, units, provinces}) => {
  if (has(...registrars)) allow(['read', 'edit'], 'Comparison', {unitId: {$in: units(...registrars)}})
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

export const letters = entity('commissionLetter', {
  subject: 'CommissionLetter',
  event: 'personnel.commissionLetter',
  name: 'title',
  page: {label: 'commissionLetter.one', messages: 'commissionLetter', href: letterPath},
})

const sections: {label: string; href: string; subject: Subject; action?: Action}[] = [
  {label: 'comparison.many', href: comparisonsPath, subject: 'Comparison'},
  {label: 'liaison.keying.orders', href: keyingPath, subject: 'Order', action: 'draft'},
  {label: 'liaison.keying.differences', href: keyingOfDifferences, subject: 'Comparison'},
  {label: 'commissionLetter.many', href: lettersPath, subject: 'CommissionLetter'},
]

/** The courses of the ก.พ., with who went, are kept among all others of the year. */
const courses = {label: 'liaison.courses', href: '/duties/development'}

export const sectionsFor = (ability: Ability) =>
  sections.filter(({action = 'read', subject}) => canSome(ability, action, subject))

export const liaisonCrumb = (t: Translate) => ({label: t('liaison.title'), href: liaisonPath})

/** What the first pages of the sections share. */
export const sectionPlace = (ability: Ability, path: string, t: Translate) => ({
  ...pageHead(t('liaison.title')),
  tabsLabel: t('liaison.title'),
  tabs: [...sectionsFor(ability), ...(canSome(ability, 'read', 'Course') ? [courses] : [])].map(({label, href}) => ({
    label: t(label),
    href,
    current: href === path,
  })),
})
