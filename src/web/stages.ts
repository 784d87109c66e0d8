// The progress indicator that shows a record's workflow stages (partial `way`).

/** A workflow stage. `on` is the formatted date on which the stage was reached. */
type Stage = {label: string; on: string | null}

/**
 * Builds the progress indicator for a record at the stage `reached`. At the last stage, all stages are done. Returns an
 * empty list if `reached` is not in `path`, as for a cancelled record.
 */
export function buildStageProgress<Name>(path: readonly Name[], reached: Name, describe: (name: Name) => Stage) {
  const place = path.indexOf(reached)
  if (place < 0) return []
  const isOver = place === path.length - 1
  return path.map((name, at) => {
    const {label, on} = describe(name)
    return {label, on: at <= place ? on : null, done: at < place || isOver, current: at === place && !isOver}
  })
}
