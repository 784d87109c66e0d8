// The directory is for all staff: who holds which post, and the telephone of his office. It takes nothing else from a file.
import type {Ability, Actor} from '#core'
import {reachesUnits} from '../roster/roster.ts'

export const staffDirectoryPath = '/personnel/directory'
export const chartPath = `${staffDirectoryPath}/chart`
export const unitPhonePath = (id: string): string => `${staffDirectoryPath}/units/${id}`

export const readsStaffDirectory = (ability: Ability, {officialId}: Actor): boolean =>
  officialId !== null || reachesUnits(ability)
