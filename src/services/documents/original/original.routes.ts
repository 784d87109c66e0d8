// The addresses at which the first signature of an archived edition, or of a signed copy, is recorded.

import type {Deps} from '#core'
import {orNotFound} from '#lib'
import {addSignatureForm} from '#services/signatures'
import type {Ctx, Routes} from '#web'
import {signedCopiesPath, signedOriginalPath} from '../paths.ts'
import {readRequestedPeriod} from '../period.ts'
import {loadOriginalEditor} from './original.editor.ts'
import {sendScanFile} from './original.page.ts'
import {loadSignedPaper} from './signed-paper.ts'

export function signedOriginalRoutes(router: Routes, deps: Deps): void {
  const readAddress = ({params: {kind = '', id = '', edition}}: Ctx, isCopy: boolean) => ({
    kind,
    subjectId: id,
    edition: edition ? Number(edition) : null,
    isCopy,
  })
  const copiesPath = signedCopiesPath(':kind', ':id')
  for (const path of [signedOriginalPath(':kind', ':id', ':edition'), copiesPath])
    addSignatureForm(router, deps, path, (reading, ctx) =>
      loadOriginalEditor(reading, ctx.state.caller, {
        ...readAddress(ctx, path === copiesPath),
        period: path === copiesPath ? readRequestedPeriod(ctx) : undefined,
      }),
    )

  router.get(`${copiesPath}/:edition/scan`, async (ctx) => {
    const {original} = await loadSignedPaper(deps, ctx.state.caller, readAddress(ctx, true))
    await sendScanFile(ctx, deps, orNotFound(original?.fileId))
  })
}
