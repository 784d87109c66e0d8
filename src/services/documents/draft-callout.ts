import type {Translate} from '#core'
import {wordingPath} from './paths.ts'

/** The callout of a form that proposes or numbers a document. It links to the wording editor and to the printed draft. */
export const draftCallout = (t: Translate, name: string, subjectId: string, printHref?: string) => ({
  tone: 'info',
  title: t('wording.beforeSigning'),
  text: null,
  items: [
    {text: t('wording.form.edit.title'), href: wordingPath(name, subjectId)},
    ...(printHref ? [{text: t('wording.printDraft'), href: printHref}] : []),
  ],
})
