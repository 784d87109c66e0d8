// Shows on an import's own preview page why confirming the import would be refused.
import {type Deps, runAndRollBack, type Tx} from '#core'
import {Refusal} from '#lib'
import {type Ctx, translatorFor} from '#web'

/** The action that confirms an import, or the validation with which it begins. */
export type ImportConfirmation = (tx: Tx) => Promise<unknown>

/** Runs `confirm`, rolls it back, and returns the reasons for which it was refused. */
export async function listConfirmationRefusals(ctx: Ctx, deps: Deps, confirm: ImportConfirmation): Promise<string[]> {
  try {
    await runAndRollBack(deps, ctx.state.caller, confirm)
    return []
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    // A busy database says nothing about the file, and confirming validates it again.
    if (error.kind === 'busy') return []
    const t = translatorFor(ctx)
    const reasons = error.problems.length > 0 ? error.problems.map(({message}) => message) : [error.reason]
    return reasons.map(({key, values}) => t(key, values))
  }
}

/** Returns a callout with the reasons why confirming would be refused, or null if the import can be confirmed. */
export async function checkImportConfirmation(ctx: Ctx, deps: Deps, confirm: ImportConfirmation) {
  const items = (await listConfirmationRefusals(ctx, deps, confirm)).map((text) => ({text, href: null}))
  if (items.length === 0) return null
  return {tone: 'attention', title: translatorFor(ctx)('table.trial.blocked'), text: null, items}
}
