// Finds and loads the document that a URL of the wording editor refers to.
import {type Caller, type Deps, listDeclaredDocuments, type Reader} from '#core'
import {notFound, orNotFound, readJson} from '#lib'
import {pickDocumentSigner} from '../draft/chosen-signer.ts'
import {findDocumentDraft} from '../draft/draft.store.ts'
import {type DocumentSigning, isSameSignature} from '../draft/signing.ts'
import {getNodeText} from '../elements.ts'
import {issuedDocumentById, listDocumentEditions} from '../issued.store.ts'
import {type LetterFields, readLetterFields} from '../layout/letter-fields.ts'
import {blankStationery, renderDocumentForArchive} from '../layout/stationery.ts'
import {readArchivedSignature} from '../original/archived-signature.ts'
import {canEditDocumentWording} from '../original/original.ts'
import type {DocumentPeriod} from '../period.ts'
import {type DocumentAuthorGuard, type DocumentTemplate, loadDocumentTemplates} from '../template.ts'
import {findPrintedId, selectApplicableWordingVersion} from './current-wording.ts'
import {listWordingVersions} from './wording.store.ts'
import type {Wording} from './wording.ts'

type Draft = {
  title: string
  wording?: Wording | undefined
  /** The people and units that the document names. */
  names: string[]
  /** Only letters and memoranda bear a mark of urgency. */
  takesUrgency: boolean
  signing?: DocumentSigning | undefined
  /** The heads and feet that Mukda proposes for the letters on the sheet. */
  letters?: LetterFields[]
  /** The text of a sheet without wording, whose restricted values must not be typed into its head. */
  sheetText?: string
}

export type EditableDocument = {
  name: string
  requireAuthor: DocumentAuthorGuard
  draft(deps: Deps, db: Reader, subjectId: string): Promise<Draft | null>
  template?: DocumentTemplate
  /**
   * Set if the document's text is never archived but is always generated from current data. For each signed printout,
   * the authors record only its number, date and scan.
   */
  isNeverArchived?: boolean
  /**
   * For a document that is issued repeatedly, the `kind` under which its edited wording is stored. Once a signed copy
   * is recorded, the wording returns to the unit's default.
   */
  recurringKind?: string | undefined
}

declare module '#core' {
  interface DocumentDeclaration {
    /** Set if the document can be reworded although it has no template. */
    editable?(): Promise<EditableDocument>
  }
  interface Module {
    /** Lets the approvals service supply the editable memorandum of every declared type of approval request. */
    editableRequests?(deps: Pick<Deps, 'modules'>): Promise<EditableDocument[]>
  }
}

function fromTemplate(template: DocumentTemplate): EditableDocument[] {
  const {name, requireAuthor, isNeverArchived = false, recurringKind} = template
  const draft: EditableDocument['draft'] = async (deps, db, subjectId) => {
    const drawn = await template.draw(deps, db, subjectId)
    if (!drawn) return null
    const {model, wording, named, signing} = drawn
    const takesUrgency = 'to' in model && Boolean(model.to)
    const main = renderDocumentForArchive(deps, template.view, model, blankStationery)
    const names = named.map((each) => each.name)
    const sheetText = wording ? '' : getNodeText(main)
    return {title: model.title, wording, names, takesUrgency, signing, letters: readLetterFields(main), sheetText}
  }
  return requireAuthor ? [{name, requireAuthor, draft, template, isNeverArchived, recurringKind}] : []
}

export async function listEditableDocuments(deps: Pick<Deps, 'modules'>): Promise<EditableDocument[]> {
  const declared = await Promise.all(listDeclaredDocuments(deps.modules).flatMap(({editable}) => editable?.() ?? []))
  const requests = await Promise.all(deps.modules.map((module) => module.editableRequests?.(deps) ?? []))
  return [...(await loadDocumentTemplates(deps)).flatMap(fromTemplate), ...declared, ...requests.flat()]
}

/** Finds a document by its name. A recurring report then covers `period`. @throws Refusal not-found */
export async function requireEditableDocument(deps: Deps, caller: Caller, name: string, period?: DocumentPeriod) {
  const listed = orNotFound((await listEditableDocuments(deps)).find((each) => each.name === name))
  const ofPeriod = period && listed.template?.forPeriod?.(period, caller)
  const [editable = listed] = ofPeriod ? fromTemplate(ofPeriod) : []
  return editable
}

/** Stands in for the wording of a document that has none. Its saved versions have no text, and detect concurrent edits. */
const buildEmptyWording = ({signing, sheetText = ''}: Draft, unitId: string | null): Wording => ({
  kind: 'no-wording',
  unitId: signing?.unitId ?? unitId ?? '',
  shipped: '',
  required: {},
  privateAmounts: [sheetText],
})

export type EditedDocument = Awaited<ReturnType<typeof loadDocumentForEditing>>

/**
 * Loads a document with its wording versions and the caller's rights as an author, for the wording editor.
 * @throws Refusal not-found, forbidden
 */
export async function loadDocumentForEditing(
  deps: Deps,
  db: Reader,
  caller: Caller,
  name: string,
  subjectId: string,
  period?: DocumentPeriod,
) {
  const editable = await requireEditableDocument(deps, caller, name, period)
  const {may = () => false, fill = {}, ...author} = await editable.requireAuthor(deps, db, caller, subjectId)
  const draft = await editable.draft(deps, db, subjectId)
  if (!draft || !(draft.wording || draft.signing || draft.letters?.length)) throw notFound()
  const wording = draft.wording ?? buildEmptyWording(draft, author.record.unitId)
  const editions = await listDocumentEditions(db, name, subjectId)
  const versions = await listWordingVersions(db, wording, subjectId)
  const address = {kind: name, subjectId}
  const savedLetters = (await findDocumentDraft(db, address))?.letters
  const cutoff = {firstEditionId: editions[0]?.id, printedId: await findPrintedId(db, wording, subjectId)}
  const last = editions.at(-1)
  const archived = author.stage === 'unsigned' && last ? await issuedDocumentById(db, last.id) : undefined
  const signature = archived && readArchivedSignature(archived)
  const archivedSigner = draft.signing?.signers.find((each) => isSameSignature(each, signature))
  return {
    ...draft,
    hasWording: draft.wording !== undefined,
    letters: draft.letters ?? [],
    letterChanges: savedLetters ? readJson(savedLetters) : [],
    signer: archivedSigner ?? (draft.signing && (await pickDocumentSigner(db, address, draft.signing))),
    ...author,
    name,
    subjectId,
    period,
    template: editable.template,
    may,
    fill,
    wording,
    versions,
    lastEdition: last,
    current: selectApplicableWordingVersion(versions, wording, cutoff),
    isOpen: await canEditDocumentWording(db, author.stage, last),
  }
}
