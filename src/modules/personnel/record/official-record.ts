// Only readers who may see everything in the record may print it, so that it is never incomplete.
import {type Caller, can} from '#core'
import {entryKinds} from '../entry/entry-kind.ts'

const fields = ['birthDate', 'enteredOn', 'retiresOn', 'salary', 'nationalId'] as const

const shown = [...fields, ...entryKinds.filter(({narrow}) => !narrow).map(({reads}) => reads)]

/**
 * Whether the user may print an official's record, which requires access to every field in it. `may` tests one field.
 */
export const canPrintPersonnelRecord = (may: (field: string) => boolean): boolean => shown.every(may)

/**
 * Whether the user may print the record for an official's new office. It includes leave, which API tokens may not read.
 */
export const canPrintMoveOutRecord = ({ability, actor}: Caller, row: {id: string; unitId: string}): boolean =>
  !actor.token && can(ability, 'read', 'OfficialLeave', row)

export const isActiveMoveOut = ({action, state}: {action: string; state: string}): boolean =>
  action === 'move-out' && state !== 'cancelled'
