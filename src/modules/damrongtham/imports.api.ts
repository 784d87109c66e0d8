// The tables of matters that programs can import.
import {input, type Operation} from '#services/api'
import {importOperation} from '#services/imports'
import {openMattersImportPath} from './opening/opening.ts'
import {externalSystemsPath} from './outside/outside.ts'

export const importOperations: Operation[] = [
  importOperation({path: openMattersImportPath, summary: 'Import the matters that were open before Mukda was used'}),
  importOperation({
    path: `${externalSystemsPath}/import`,
    summary: 'Import the matters that another system has received',
    query: {
      system: input
        .text(255)
        .optional()
        .describe('The other system, as the settings name it. The default is the first of them.'),
    },
  }),
]
