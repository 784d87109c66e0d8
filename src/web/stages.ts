// The stages of a record, for the partial `way`.

/** `on` is the day on which it was reached, already written. */
type Stage = {label: string; on: string | null}

/**
 * The line of stages for a record that stands at `reached`; at the last stage all are done. Empty for a record that has
 * left the path, such as a cancelled one.
 */
export function stagesOf<Name>(path: readonly Name[], reached: Name, describe: (name: Name) => Stage) {
  const place = path.indexOf(reached)
  if (place < 0) return []
  const isOver = place === path.length - 1
  return path.map((name, at) => {
    const {label, on} = describe(name)
    return {label, on: at <= place ? on : null, done: at < place || isOver, current: at === place && !isOver}
  })
}
