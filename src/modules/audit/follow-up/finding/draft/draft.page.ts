import type {Translate} from '#core'
import {formatBaht, formatDay, type Lang} from '#thai'
import {type Ctx, type FormState, type FormViewContext, translatorFor} from '#web'
import type {FindingTable} from '../../../tables.ts'
import {displayedFindingParts, findingAmountFieldNames} from '../finding.ts'

/**
 * After an edit conflict, lists the values that the other user saved, to show beside the submitted values. Returns null
 * if the two edits were merged automatically, because a separate notice then describes the other user's changes.
 */
function listConflictingValues({detail, merge}: FormState, lang: Lang, t: Translate) {
  const theirs = detail.theirs as FindingTable | undefined
  if (!theirs || merge) return null
  const day = (value: string | null) => (value === null ? null : formatDay(value, lang, 'long'))
  const rows = [
    {label: t('finding.field.title'), text: theirs.title},
    {label: t('finding.field.severity'), text: theirs.severity},
    {label: t('finding.field.category'), text: theirs.category},
    ...displayedFindingParts.map((part) => ({label: t(`finding.field.${part}`), text: theirs[part]})),
    {label: t('finding.field.owner'), text: theirs.owner},
    {label: t('finding.field.dueOn'), text: day(theirs.dueOn)},
    ...findingAmountFieldNames.map((part) => ({
      label: t(`finding.field.${part}`),
      text: theirs[part] === null ? null : formatBaht(theirs[part]),
    })),
  ]
  return rows.filter(({text}) => text !== null)
}

/** Builds the view model of `audit/finding/form`, including the other user's values after an edit conflict. */
export const buildFindingFormModel = async (_: unknown, {page, state}: FormViewContext, ctx: Ctx) => ({
  ...(await page()),
  theirs: listConflictingValues(state, ctx.state.lang, translatorFor(ctx)),
})
