/** Names the centre's letters in a delegation order. */
export const centreDelegableDocuments = {matter: 'centre-letters', label: 'counter.delegableDocuments'}
