// What other nouns do when the desk has registered a matter, in the same transaction.

import type {Tx} from '#core'
import type {State} from '#web'
import type {MatterTable} from '../matter/tables.ts'
import {tieToOuting} from '../mobile/outing.actions.ts'

/** `sent` is the form; its hidden field `mobile` holds what `?mobile=` said. */
type Entered = (tx: Tx, matter: MatterTable, sent: State['body']) => Promise<unknown>

export const whenEntered: Entered[] = [tieToOuting]
