export default {
  spool: {
    input: './dist/openapi.json',
    output: { target: './dist/orval.ts', client: 'fetch', baseUrl: process.env.SPOOL_URL },
  },
};
