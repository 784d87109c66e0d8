// Turns the warnings of a record's page into notes that are printed for the signer of its document.
import {type Deps, listEnabledModules, type Translate, translator} from '#core'
import {toWarningLines} from '#services/approvals'
import type {DocumentNote} from '#services/documents'
import type {Lang} from '#thai'
import type {Ctx} from '#web'

/**
 * Converts warnings into notes for the person who signs a document. Each note has one text in the user's language for
 * the screen, and one in Thai for printing.
 */
export async function buildNotesForSigner(
  {state: {lang}}: Ctx,
  warningsIn: (t: Translate, lang: Lang) => string[] | Promise<string[]>,
): Promise<DocumentNote[]> {
  const thai = await warningsIn(translator('th'), 'th')
  const shown = lang === 'th' ? thai : await warningsIn(translator(lang), lang)
  return thai.map((forSigner, at) => ({text: shown[at] ?? forSigner, href: null, forSigner}))
}

/**
 * Collects all modules' warnings about a record as notes for its signer. The text of a confidential warning is replaced
 * by a placeholder.
 */
export const loadRecordWarningNotes = (ctx: Ctx, deps: Deps, subject: string, id: string): Promise<DocumentNote[]> =>
  buildNotesForSigner(ctx, async (t, lang) => {
    const {caller} = ctx.state
    const warnings = await Promise.all(
      listEnabledModules(deps, caller).map((each) => each.recordWarnings?.(deps, caller, {subject, id}, {lang}) ?? []),
    )
    return toWarningLines(
      warnings.flat().map((each) => (each.isSecret ? {text: t('decision.warnings.unprinted')} : each)),
      t,
    )
  })

type Callout = {title: string | null; text?: string | null; items?: readonly {text: string}[]}

/** Returns the lines of a page's callout as plain text. */
export const calloutToTextLines = (callout: Callout | null): string[] =>
  [callout?.title, callout?.text, ...(callout?.items ?? []).map(({text}) => text)].flatMap((line) => line || [])
