// An official's photo, and the kind of one of his documents. Documents are attached on the page of his file.
import {can, type Deps} from '#core'
import {notFound} from '#lib'
import {fileName, filesOfRecord, wholeFile} from '#services/files'
import {fullName} from '#thai'
import {type Ctx, field, formGroup, type Routes} from '#web'
import {requireCorrect} from '../official.actions.ts'
import {officialPath} from '../official.ts'
import type {OfficialRow} from '../official-row.ts'
import {changeDocumentKind, documentOf, removePhoto, replacePhoto} from './documents.actions.ts'
import {documentFields} from './documents.page.ts'
import {documentSubject, isPhoto} from './documents.ts'

const one = officialPath(':id')

/** `officialOf` gives the official at an address, if the reader may see him. */
export function documentRoutes(router: Routes, deps: Deps, officialOf: (ctx: Ctx) => Promise<OfficialRow>): void {
  // not by `/files`: more people may see the photo than the documents, and showing it is no download to be recorded
  router.get(`${one}/photo`, async (ctx) => {
    const row = await officialOf(ctx)
    const photo = (await filesOfRecord(deps.db, documentSubject, row.id)).findLast(isPhoto)
    if (!photo || !can(ctx.state.caller.ability, 'read', 'Official', row, 'photo')) throw notFound()
    ctx.body = Buffer.from(await wholeFile(deps, photo.id))
    ctx.type = photo.mediaType
  })
  const form = formGroup<OfficialRow>(router, deps, {
    messages: 'official',
    async load(ctx) {
      const row = await officialOf(ctx)
      requireCorrect(ctx.state.caller, row)
      return row
    },
    above: (row) => [{label: fullName(row), href: officialPath(row.id)}],
  })
  form('photo', {
    path: `${one}/photo/change`,
    fields: {photo: field.file({accept: 'image/*', help: true})},
    view: 'personnel/official/photo',
    run: (tx, {id}, {photo}) => replacePhoto(tx, deps, id, photo),
  })
  form('photoRemoval', {postTo: `${one}/photo/removal`, run: (tx, {id}) => removePhoto(tx, id)})
  const addressed = ({id}: OfficialRow, ctx: Ctx) => documentOf(deps, id, String(ctx.params.file))
  form('documentKind', {
    path: `${one}/documents/:file/kind`,
    fields: {kind: documentFields.kind},
    lead: async (row, _, ctx) => ({name: fileName(deps, await addressed(row, ctx))}),
    values: async (row, ctx) => ({kind: (await addressed(row, ctx)).category}),
    run: (tx, {id}, {kind}, {param}) => changeDocumentKind(tx, id, param('file'), kind),
    redirect: (_, {id}) => `${officialPath(id)}#documents`,
  })
}
