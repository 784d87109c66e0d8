import {entryDateOrder, nameSuccession} from './entry/entry.invariants.ts'
import {leaveWithinService} from './leave/leave.invariants.ts'
import {officialDateOrder} from './official/official.invariants.ts'
import {unitTree} from './unit/unit.invariants.ts'

export const registerInvariants = [officialDateOrder, entryDateOrder, nameSuccession, leaveWithinService, unitTree]
