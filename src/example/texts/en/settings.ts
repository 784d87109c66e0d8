export const settings = {
  reasons: {
    name: 'The full name of the office',
    address: 'The address for outgoing letters',
    phone: 'An invented number',
    letterPrefix: 'As assigned by the records office',
    places: 'The districts and subdistricts of the province',
  },
}
