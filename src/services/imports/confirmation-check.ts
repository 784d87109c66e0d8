// Shows on an import's own preview page why confirming the import would be refused.
import {type Deps, runAndRollBack, type Tx} from '#core'
import {Refusal} from '#lib'
import {type Ctx, translatorFor} from '#web'

/**
 * Runs the action that confirms an import, or the validation with which it begins, and rolls it back.
 * @returns a callout with the reasons for the refusal, or null if the import can be confirmed
 */
export async function checkImportConfirmation(ctx: Ctx, deps: Deps, confirm: (tx: Tx) => Promise<unknown>) {
  try {
    await runAndRollBack(deps, ctx.state.caller, confirm)
    return null
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    // A busy database says nothing about the file, and confirming validates it again.
    if (error.kind === 'busy') return null
    const t = translatorFor(ctx)
    const reasons = error.problems.length > 0 ? error.problems.map(({message}) => message) : [error.reason]
    const items = reasons.map(({key, values}) => ({text: t(key, values), href: null}))
    return {tone: 'attention', title: t('table.trial.blocked'), text: null, items}
  }
}
