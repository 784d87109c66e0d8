// The tables of units and positions that programs can import. The import of officials is closed to tokens, because its
// table holds national ID numbers.
import {orNotFound, readJson} from '#lib'
import {decodeRowPosition} from '#lib/tables'
import type {Operation} from '#services/api'
import {findUploadedTable, formatColumnProblem, importOperation, previewedImportOperations} from '#services/imports'
import {isJobActive, loadJobProgress} from '#services/jobs'
import {preparePositionImport} from './position/position-import.actions.ts'
import {positionImports} from './position/position-import.store.ts'
import {type PositionImportPreview, positionImportPath, positionImportsPath} from './position/position-import.ts'
import {unitsPath} from './unit/unit.ts'

export const importOperations: Operation[] = [
  importOperation({path: `${unitsPath}/import`, summary: 'Import a table of units'}),
  ...previewedImportOperations({
    path: positionImportsPath,
    summary: 'Send a table of positions, and get its preview',
    previewPath: positionImportPath(':id'),
    subject: 'positions',
    async load({deps, ability, t}, id) {
      const row = orNotFound(await positionImports.one(deps.db, ability, id))
      const job = row.jobId ? await loadJobProgress(deps.db, row.jobId) : null
      const {refused, sheets = []} = readJson<PositionImportPreview>(row.content)
      const same = (await findUploadedTable(deps, id))?.reading?.notes?.known?.count ?? 0
      return {
        href: positionImportPath(id),
        fileName: row.fileName,
        state: row.state === 'previewed' && isJobActive(job) ? 'applying' : row.state,
        version: row.version,
        counts: {new: row.accepted, changed: 0, same, refused: row.refused},
        problems: refused.map(({row, number, title, problems}) => ({
          ...decodeRowPosition(row, sheets),
          name: `${number} ${title}`.trim(),
          messages: problems.map(({column, problem, todo}) =>
            formatColumnProblem({column, message: problem, hint: todo}, t),
          ),
        })),
        failure: job?.state === 'failed' && job.error ? t(job.error.key, job.error.values) : null,
        confirm: (tx) => preparePositionImport(tx, id),
      }
    },
  }),
]
