// The page reaches the node through the development server, so both have one origin.
const proxy = { '/ws': { target: process.env.CLUSTER_URL ?? 'http://127.0.0.1:8080', ws: true } };

export default { server: { proxy }, preview: { proxy } };
