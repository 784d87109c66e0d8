// Decides who may print an official's personnel record. The user must be allowed to see every field in it, so that a
// printout is never incomplete.
import {type Caller, can} from '#core'
import {entryKinds} from '../entry/entry-kind.ts'

const fields = ['birthDate', 'enteredOn', 'retiresOn', 'salary', 'nationalId'] as const

const shown = [...fields, ...entryKinds.filter(({narrow}) => !narrow).map(({reads}) => reads)]

/**
 * Whether the user may print an official's record, which requires access to every field in it. `may` tests one field.
 */
export const canPrintPersonnelRecord = (may: (field: string) => boolean): boolean => shown.every(may)

/**
 * Whether the user may print the personnel record that goes to the new office of an official who transfers out. It
 * includes leave data.
 */
export const canPrintTransferOutRecord = ({ability}: Caller, row: {id: string; unitId: string}): boolean =>
  can(ability, 'read', 'OfficialLeave', row)

export const isUncancelledTransferOut = ({action, state}: {action: string; state: string}): boolean =>
  action === 'move-out' && state !== 'cancelled'
