// Saves what a print page notes about its printout, without holding up the page.

import {awaitWriteOrContinueInBackground, type Deps, transact} from '#core'
import {hasClockJumped} from '#lib'
import type {Ctx} from '#web'
import {isDocumentJsonRequested} from '../show-document.ts'
import {type DocumentAddress, saveDocumentDraft} from './draft.store.ts'

export const isPrintoutNoted = (ctx: Ctx): boolean => !isDocumentJsonRequested(ctx) && !hasClockJumped()

export const savePrintout = (
  ctx: Ctx,
  deps: Deps,
  address: DocumentAddress,
  changes: Parameters<typeof saveDocumentDraft>[2],
) =>
  awaitWriteOrContinueInBackground(
    deps,
    transact(deps, ctx.state.caller, (tx) => saveDocumentDraft(tx.db, address, changes)).catch((err) =>
      deps.log.warn({err}, 'the printing of a draft could not be noted'),
    ),
  )
