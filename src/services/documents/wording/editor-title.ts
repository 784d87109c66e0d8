// Names the editor after what it can change, so that a person who looks for the signer or the addressee finds it.
import type {Translate} from '#core'

/** What a document's editor offers. */
export type EditableParts = {wording?: unknown; signing?: unknown; letters?: readonly unknown[] | undefined}

const titles: Record<string, string> = {
  wording: 'wording.form.edit.title',
  'wording signer': 'wording.title.wordingSigner',
  'wording addressee': 'wording.title.wordingAddressee',
  'wording signer addressee': 'wording.title.all',
  signer: 'wording.title.signer',
  addressee: 'wording.title.addressee',
  'signer addressee': 'wording.title.signerAddressee',
}

/** Returns the editor's title, or null if the document has nothing to edit. */
export function findEditorTitle(t: Translate, {wording, signing, letters}: EditableParts): string | null {
  const key =
    titles[[wording && 'wording', signing && 'signer', letters?.length && 'addressee'].filter(Boolean).join(' ')]
  return key ? t(key) : null
}

export function listEditorLinks(t: Translate, href: string, parts: EditableParts) {
  const label = findEditorTitle(t, parts)
  return label ? [{label, href}] : []
}
