/** A place where one record is filled from another. */
export type Copy = {
  /** What is filled from what, as in 'the summary of an audit report, from its findings'. */
  what: string
} & (
  | {
      /** The name of the `defineProposedTexts` that serves it. */
      texts: string
      /** The test file, below `test/`, that changes the source and reads the copy. */
      test: string
    }
  | {
      /** How it follows its source otherwise: it is read from the source whenever it is shown, or a listener updates it. */
      follows: 'derived' | 'listener'
      test: string
    }
  | {
      /** Why the copy rightly does not follow, such as a starting value from last year, or a name frozen by a signature. */
      stays: string
    }
)
