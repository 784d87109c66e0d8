import {type JobRunner, renewKeys} from '#services/jobs'
import {identityOf, indexesOf} from '../matter/petitioner.ts'

/** Indexes the stored petitioners anew. One who cannot be unsealed keeps the indexes that he has. */
export const renewPetitionerKeys: JobRunner = async (deps, run) => {
  await renewKeys(deps, run, 'petitioner', (row) => {
    const identity = identityOf(deps.keys, row)
    return identity ? indexesOf(deps.keys, identity) : {}
  })
  return run.signal.aborted ? null : {}
}
