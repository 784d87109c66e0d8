import type {Translate} from '#core'
import {editDocumentWordingPath} from './paths.ts'

/**
 * Builds the notice shown on forms that submit a document for approval or give it a number. It links to the wording
 * editor and to the print view of the draft.
 */
export const buildDraftLinksNotice = (t: Translate, name: string, subjectId: string, printHref?: string) => ({
  tone: 'info',
  title: t('wording.beforeSigning'),
  text: null,
  items: [
    // Only a drawn document shows whether its editor also has a signer or an addressee. Its print page says so.
    {text: t('wording.form.edit.title'), href: editDocumentWordingPath(name, subjectId)},
    ...(printHref ? [{text: t('wording.printDraft'), href: printHref}] : []),
  ],
})
