// The staff directory, open to all staff. It shows who holds which position and their office's telephone number, and
// nothing else from the personnel files.
import type {Ability, Actor} from '#core'
import {canListOfficials} from '../roster/roster.ts'

export const staffDirectoryPath = '/personnel/directory'
export const organisationChartPath = `${staffDirectoryPath}/chart`
export const unitHeadsPath = `${staffDirectoryPath}/heads`
export const unitPhonePath = (id: string): string => `${staffDirectoryPath}/units/${id}`

export const canReadStaffDirectory = (ability: Ability, {officialId}: Actor): boolean =>
  officialId !== null || canListOfficials(ability)
