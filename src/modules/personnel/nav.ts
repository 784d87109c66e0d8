import {canSome} from '#core'
import {registersPath} from '#services/registers'
import type {NavEntry} from '#web'
import {certificatesPath} from './certificate/certificate.ts'
import {importsPath} from './import/import.ts'
import {leavesPath} from './leave/leave.ts'
import {liaisonPath, listLiaisonSections} from './liaison/liaison.ts'
import {ownPersonnelFilePath} from './official/official.ts'
import {ordersPath} from './order/order.ts'
import {correctionRequestsPath} from './owner/correction-request.ts'
import {establishmentPath} from './position/establishment.ts'
import {positionsPath} from './position/position.ts'
import {canListOfficials} from './roster/roster.ts'
import {canReadStaffDirectory, staffDirectoryPath} from './staff-directory/staff-directory.ts'

export const nav: NavEntry[] = [
  {
    label: 'personnel.official.list.title',
    href: '/personnel/officials',
    under: [certificatesPath, correctionRequestsPath, importsPath],
    group: 'people',
    order: 1,
    shows: (ability, actor) => canListOfficials(ability) || actor.kind !== 'account',
  },
  {label: 'staffDirectory.title', href: staffDirectoryPath, group: 'people', order: 10, shows: canReadStaffDirectory},
  {
    label: 'order.title',
    href: ordersPath,
    group: 'people',
    order: 2,
    shows: (ability) => canSome(ability, 'read', 'Order'),
  },
  {
    label: 'personnel.nav.units',
    href: '/personnel/units',
    group: 'people',
    order: 4,
    shows: (ability) => canListOfficials(ability) || canSome(ability, 'import', 'Unit'),
  },
  {
    label: 'position.many',
    href: positionsPath,
    under: [establishmentPath],
    group: 'people',
    order: 3,
    shows: (ability) => canSome(ability, 'read', 'Position'),
  },
  {
    label: 'leave.many',
    href: leavesPath,
    group: 'people',
    order: 8,
    shows: (ability) => canSome(ability, 'read', 'OfficialLeave'),
  },
  {
    label: 'liaison.title',
    href: liaisonPath,
    group: 'people',
    order: 7,
    shows: (ability) => listLiaisonSections(ability).length > 0,
  },
  // This module declares the menu entry for document number registers, because the numbers belong to orders and
  // certificates.
  {
    label: 'register.nav',
    href: registersPath,
    group: 'office',
    order: 2,
    shows: (ability) => canSome(ability, 'read', 'Register'),
  },
  {
    label: 'personnel.nav.own',
    href: ownPersonnelFilePath,
    group: 'work',
    order: 5,
    shows: (_ability, actor) => actor.officialId !== null,
  },
]
