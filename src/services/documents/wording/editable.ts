// Finds and loads the document that a URL of the wording editor refers to.
import type {Caller, Deps, Reader} from '#core'
import {notFound, orNotFound} from '#lib'
import {listDocumentEditions} from '../issued.store.ts'
import {canEditDocumentWording} from '../original/original.ts'
import type {DocumentPeriod} from '../period.ts'
import {type DocumentAuthorGuard, type DocumentTemplate, loadDocumentTemplates} from '../template.ts'
import {selectApplicableWordingVersion} from './current-wording.ts'
import {listWordingVersions} from './wording.store.ts'
import type {Wording} from './wording.ts'

type Draft = {
  title: string
  wording?: Wording | undefined
  /** The people and units that the document names. */
  names: string[]
  /** Only letters and memoranda bear a mark of urgency. */
  takesUrgency: boolean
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
  interface Module {
    /** Documents that can be reworded although they have no template, such as approval requests. */
    editableDocuments?(deps: Pick<Deps, 'modules'>): Promise<EditableDocument[]>
  }
}

function fromTemplate(template: DocumentTemplate): EditableDocument[] {
  const {name, requireAuthor, isNeverArchived = false, recurringKind} = template
  const draft: EditableDocument['draft'] = async (deps, db, subjectId) => {
    const drawn = await template.draw(deps, db, subjectId)
    if (!drawn) return null
    const {model, wording, named} = drawn
    const takesUrgency = 'to' in model && Boolean(model.to)
    return {title: model.title, wording, names: named.map((each) => each.name), takesUrgency}
  }
  return requireAuthor ? [{name, requireAuthor, draft, template, isNeverArchived, recurringKind}] : []
}

export async function listEditableDocuments(deps: Pick<Deps, 'modules'>): Promise<EditableDocument[]> {
  const others = await Promise.all(deps.modules.map((module) => module.editableDocuments?.(deps) ?? []))
  return [...(await loadDocumentTemplates(deps)).flatMap(fromTemplate), ...others.flat()]
}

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
  const listed = orNotFound((await listEditableDocuments(deps)).find((each) => each.name === name))
  const ofPeriod = period && listed.template?.forPeriod?.(period, caller)
  const [editable = listed] = ofPeriod ? fromTemplate(ofPeriod) : []
  const {may = () => false, fill = {}, ...author} = await editable.requireAuthor(deps, db, caller, subjectId)
  const draft = await editable.draft(deps, db, subjectId)
  if (!draft?.wording) throw notFound()
  const {wording} = draft
  const editions = await listDocumentEditions(db, name, subjectId)
  const versions = await listWordingVersions(db, wording, subjectId)
  return {
    ...draft,
    ...author,
    name,
    subjectId,
    period,
    template: editable.template,
    may,
    fill,
    wording,
    versions,
    lastEdition: editions.at(-1),
    current: selectApplicableWordingVersion(versions, wording, {firstEditionId: editions[0]?.id}),
    isOpen: await canEditDocumentWording(db, author.stage, editions.at(-1)),
  }
}
